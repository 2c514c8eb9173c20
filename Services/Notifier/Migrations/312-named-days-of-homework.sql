-- Homework for a named day is found by that day, however long ago it was set.
create index lesson_record_due_of_class on lesson_record (class_id, due_on) where due_on is not null;
create index lesson_record_due_of_group on lesson_record (group_id, due_on) where due_on is not null and group_id is not null;
