-- When the last change of an event was noticed: its LAST-MODIFIED.
alter table calendar_event add column changed_at timestamptz;
update calendar_event set changed_at = changed_on::timestamp at time zone 'UTC' where changes > 0;
