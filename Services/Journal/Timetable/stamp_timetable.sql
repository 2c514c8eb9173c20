-- revision 9
-- Gives a school's timetable a new stamp whenever a table that `TimetableSnapshot` reads changes, in the transaction of the change.
--
-- A stamp is random, so neither a rollback nor a restore brings an old one back with other data. Writers never wait for each other here:
-- a stamp that another one is replacing is skipped, and after both have committed the school has two until its next change.
create or replace function stamp_timetable() returns trigger language plpgsql set search_path from current as $$
declare
    schools uuid[];
    school uuid;
begin
    case tg_table_name
    when 'variant_bell' then
        schools := array(select school_id from bell_variant where id in (old.variant_id, new.variant_id));
    when 'club_hours', 'course_period', 'programme_time' then
        schools := array(select school_id from study_group where id in (old.group_id, new.group_id));
    when 'study_group_teacher' then
        schools := array(
            select school_id from study_group where id in (old.group_id, new.group_id) and kind in ('club', 'course', 'supplementary'));
    when 'programme_group' then
        schools := array(select school_id from study_group where id in (old.id, new.id));
    else
        schools := array_remove(array[old.school_id, nullif(new.school_id, old.school_id)], null);
    end case;
    foreach school in array schools loop
        delete from timetable_stamp where ctid = any(array(select ctid from timetable_stamp where school_id = school for update skip locked));
        insert into timetable_stamp (school_id) values (school);
    end loop;
    return null;
end
$$;

create or replace trigger stamps_timetable after insert or update or delete on bell for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on special_bell for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on bell_variant for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on variant_bell for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on short_day for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on class_shift for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on shift_change for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on class_hours for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on class_routine
    for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on term for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on subject_setting
    for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on unusual_day for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on week_count for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on timetable_line for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on lesson_change for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on home_period for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on own_subject for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on club_hours for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on meeting_number
    for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on course_offer for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on course_period for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on programme_group for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on programme_time for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update of applied_on, scheduled_on, ended or delete on year_change
    for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update of school_id, grade, letter, ended or delete on directory_class
    for each row execute function stamp_timetable();
create or replace trigger stamps_timetable after insert or update or delete on study_group_teacher
    for each row execute function stamp_timetable();
-- A group's version changes with each of its pupils, and says nothing about its lessons.
create or replace trigger stamps_timetable after insert or update of school_id, kind, purpose, title, subject, class_ids, ended or delete
    on study_group for each row execute function stamp_timetable();
