-- In which session an address was made: it may have been ended a moment before, elsewhere.
alter table calendar_link add column session_id uuid;
