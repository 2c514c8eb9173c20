-- The class whose bells gave the note's hours, and its school; null in older notes, which go by hours only on the day of a move.
alter table absence_note add column class_id uuid, add column school_id uuid;
