-- Homework for which the teacher has named a day, however long before it was given.
create index lesson_due_in_class on lesson (class_id, due_on) where due_on is not null;
create index lesson_due_in_group on lesson (group_id, due_on) where due_on is not null and group_id is not null;

create index control_work_of_school on control_work (school_id, day) where not ended;

-- The periods of courses that the round still has to watch.
create index course_period_undecided on course_period (offer_id) where decided_at is null;
create index course_period_by_end on course_period (until_on);
