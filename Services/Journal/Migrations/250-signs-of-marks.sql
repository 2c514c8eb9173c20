-- A mark as it was typed, where it has a plus or a minus: «5-». `value` and `previous` stay plain, and only they are counted.
alter table mark add column shown text;
alter table mark add column previous_shown text;
alter table mark_change add column shown text;
alter table mark_change add column previous_shown text;
alter table earlier_mark add column shown text[];
