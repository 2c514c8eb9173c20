-- Few marks have a second attempt: asking this small index spares the others the comparison.
create index mark_retaken on mark (lesson_id, person_id) where attempt > 1 and not ended;

-- With the results that were taken away, whose history families read.
drop index result_of_person;
create index result_of_person on result (person_id, year, part);

-- For the export of a person's data.
create index result_change_of_person on result_change (person_id);
create index mark_change_of_person on mark_change (person_id);

create index period_opening_of_school on period_opening (school_id, year) where not ended;
create index control_work_of_part on control_work (group_id, day) where group_id is not null and not ended;
create index assigned_quiz_of_teacher on assigned_quiz (assigned_by);
create index achievement_of_section on achievement (section_id);
