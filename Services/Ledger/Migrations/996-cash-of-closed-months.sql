-- What was sold for cash in the month, less what was undone; null where it was closed before this was kept.
alter table closed_month add column cash bigint;
