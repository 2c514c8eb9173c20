-- revision 2
-- Gives classes or schools a new stamp. A stamp that another transaction is replacing is left to it, so writers never wait for each
-- other here, and a class has at most as many stamps as it had writers at one time.
create or replace function stamp_marks(places uuid[]) returns void language plpgsql set search_path from current set enable_seqscan = off as $$
begin
    delete from marks_stamp
    where place_id = any(places) and stamp in (select stamp from marks_stamp where place_id = any(places) for update skip locked);
    insert into marks_stamp (place_id) select distinct unnest(places);
end $$;

-- For a table whose rows belong to a lesson.
create or replace function stamp_changed_marks() returns trigger language plpgsql set search_path from current set enable_seqscan = off as $$
begin
    perform stamp_marks(array(select distinct class_id from lesson where id = any(array(select distinct lesson_id from changed))));
    return null;
end $$;

create or replace trigger mark_stamps_insert after insert on mark referencing new table as changed
    for each statement execute function stamp_changed_marks();
create or replace trigger mark_stamps_update after update on mark referencing new table as changed
    for each statement execute function stamp_changed_marks();
create or replace trigger mark_stamps_delete after delete on mark referencing old table as changed
    for each statement execute function stamp_changed_marks();
create or replace trigger further_work_stamps_insert after insert on further_work referencing new table as changed
    for each statement execute function stamp_changed_marks();
create or replace trigger further_work_stamps_update after update on further_work referencing new table as changed
    for each statement execute function stamp_changed_marks();
create or replace trigger further_work_stamps_delete after delete on further_work referencing old table as changed
    for each statement execute function stamp_changed_marks();

create or replace function stamp_changed_lesson() returns trigger language plpgsql set search_path from current as $$
begin
    perform stamp_marks(array[old.class_id, new.class_id]);
    return null;
end $$;

create or replace trigger lesson_stamps after update on lesson for each row
    when ((old.school_id, old.class_id, old.day, old.subject, old.weight, old.tenths)
        is distinct from (new.school_id, new.class_id, new.day, new.subject, new.weight, new.tenths))
    execute function stamp_changed_lesson();

create or replace function stamp_changed_rules() returns trigger language plpgsql set search_path from current as $$
begin
    perform stamp_marks(array[coalesce(new.school_id, old.school_id)]);
    return null;
end $$;

create or replace trigger assessment_rule_stamps after insert or update or delete on assessment_rule
    for each row execute function stamp_changed_rules();

create or replace trigger subject_setting_stamps after insert or update or delete on subject_setting
    for each row execute function stamp_changed_rules();
create or replace trigger subject_setting_changed after insert or update or delete on subject_setting
    for each row execute function stale_averages_of_school();

-- A pupil's curriculum decides which marks count in his rank, his published averages and his stored sums.
create or replace function stale_marks_of_own_subject() returns trigger language plpgsql set search_path from current as $$
declare
    pupil uuid := coalesce(new.person_id, old.person_id);
begin
    perform stamp_marks(array_remove(array[old.class_id, new.class_id], null));
    if exists (select from erased_pupil where person_id = pupil) then return null; end if;
    insert into stale_average (person_id) values (pupil);
    insert into stale_mark_sum (person_id, starts_on, ends_on)
    values (pupil, least(old.from_on, new.from_on), greatest(old.until_on, new.until_on));
    return null;
end $$;

create or replace trigger own_subject_stales_marks after insert or update or delete on own_subject
    for each row execute function stale_marks_of_own_subject();
