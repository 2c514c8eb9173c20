alter table timetable_draft add column named_on date;
comment on column timetable_draft.named_on is 'The day on which a form last named from_on; null if it is unknown.';
