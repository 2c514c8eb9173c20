-- The class whose lessons a note names. Null in older notes, which go by their hours only on the day of a move.
alter table noted_absence add column class_id uuid;
