-- Beside the daily letter he gets the weekly one. A copy of the version before does not know this, and sends the daily one.
alter table letter_choice add column with_weekly boolean not null default false;

-- The day for which the homework is, where the teacher named one.
alter table lesson_record add column due_on date;

-- A pupil's averages, as Journal tells them.
create table child_average (
    child_id uuid primary key,
    averages jsonb not null,
    version bigint not null
);
