-- Which state of a school's timetable a transaction sees: the set of its rows here. `stamp_timetable.sql` changes the set with every source.
create table timetable_stamp (
    school_id uuid not null,
    id uuid not null default gen_random_uuid(),
    primary key (school_id, id)
);
insert into timetable_stamp (school_id)
select school_id from bell union select school_id from special_bell union select school_id from bell_variant
union select school_id from short_day union select school_id from class_shift union select school_id from term
union select school_id from unusual_day union select school_id from week_count union select school_id from timetable_line
union select school_id from lesson_change union select school_id from study_group;

-- The groups into which a class is divided, or in which it learns with others.
create index study_group_part_of_class on study_group using gin (class_ids) with (fastupdate = off) where kind <> 'wholeClass';
-- The other index by group has only those who are still there.
create index study_group_member_of_group on study_group_member (group_id);
create index homework_task_of_group on homework_task (group_id, day) where group_id is not null;
create index class_day_of_school on class_day (school_id, day);
