-- Reports count all lessons of a school in a period by subject and group: with these columns the index alone answers.
drop index lesson_of_day;
create index lesson_of_day on lesson (class_id, day, number) include (subject, group_id, id);
