-- Finds the days on which a school's gates recorded anybody.
create index notice_entries on notice (school_id, day) where kind = 'entered' and not ended;
