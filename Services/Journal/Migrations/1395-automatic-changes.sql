-- Whether the change only keeps the timetable's subject apart from what was written in advance for another subject at that hour.
alter table lesson_change add column is_automatic boolean not null default false;
