-- A roll call expects the people of a class without a timetable by its school days, and its result says so.
alter table roll_call_expected add column is_without_timetable boolean not null default false;
