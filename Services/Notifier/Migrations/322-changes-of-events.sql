-- When an event was last changed: its LAST-MODIFIED in calendars.
alter table school_event add column changed_at timestamptz;
