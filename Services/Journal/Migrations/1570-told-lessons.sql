-- The lessons of the last alert. On the day of a move two lessons may have one number, and the register may be corrected after the alert.
-- Null where an older Journal sent the alert.
alter table discrepancy add column told_lesson_ids uuid[];
