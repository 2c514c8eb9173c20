alter table absence_note add column meals_until date;
comment on column absence_note.meals_until is 'Set if the writer may not take the child from school: the note excuses nothing after lapses_after, but cancels meals until this day.';
