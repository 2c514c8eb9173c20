-- A mark carries the day and subject of its lesson, so that those of a period or a subject are found without reading a pupil's others.
-- An owed mark also carries the school, for its reminders. Triggers copy them from the start, also for older copies of the service.

-- All locks before any work, and all or none. A teacher who saves at an older copy holds one of these tables and asks for the next:
-- a lock taken after the rewrite would deadlock with him, and lose the rewrite.
do $$
begin
    loop
        begin
            set local lock_timeout = '200ms';
            lock table lesson in share row exclusive mode;
            lock table mark, owed_mark in access exclusive mode;
            set local lock_timeout = default;
            return;
        exception when lock_not_available or deadlock_detected then
            perform pg_sleep(0.3);
        end;
    end loop;
end
$$;

alter table mark add column lesson_day date, add column lesson_subject text;
alter table owed_mark add column lesson_day date, add column lesson_subject text, add column lesson_school_id uuid;

-- A change of type writes the table once, where an update would leave as many dead rows.
create function day_of_lesson(uuid) returns date language sql stable as 'select day from lesson where id = $1';
create function subject_of_lesson(uuid) returns text language sql stable as 'select subject from lesson where id = $1';
drop index mark_of_person;
alter table mark
    alter column lesson_day type date using day_of_lesson(lesson_id), alter column lesson_day set not null,
    alter column lesson_subject type text using subject_of_lesson(lesson_id), alter column lesson_subject set not null;
drop function day_of_lesson, subject_of_lesson;

update owed_mark set lesson_day = day, lesson_subject = subject, lesson_school_id = school_id from lesson where lesson.id = lesson_id;
alter table owed_mark
    alter column lesson_day set not null, alter column lesson_subject set not null, alter column lesson_school_id set not null;

-- With the marks that were taken away, which a report card lists too.
create index mark_of_person on mark (person_id, lesson_day, lesson_subject) include (given_at);
drop index owed_mark_of_person;
create index owed_mark_of_person on owed_mark (person_id, lesson_day, lesson_subject);
create index owed_mark_due on owed_mark (lesson_school_id, due_on) where due_on is not null;

-- The lock makes a move of the lesson wait for the mark, or the mark for the move.
create function copy_lesson_to_mark() returns trigger language plpgsql set search_path from current as $$
begin
    if tg_table_name = 'mark' then
        select day, subject into new.lesson_day, new.lesson_subject from lesson where id = new.lesson_id for share;
    else
        select day, subject, school_id into new.lesson_day, new.lesson_subject, new.lesson_school_id
        from lesson where id = new.lesson_id for share;
    end if;
    return new;
end
$$;
create trigger mark_copies_lesson before insert or update of lesson_id on mark for each row execute function copy_lesson_to_mark();
create trigger owed_mark_copies_lesson before insert or update of lesson_id on owed_mark
    for each row execute function copy_lesson_to_mark();

create function move_marks_with_lesson() returns trigger language plpgsql set search_path from current as $$
begin
    update mark set lesson_day = new.day, lesson_subject = new.subject where lesson_id = new.id;
    update owed_mark set lesson_day = new.day, lesson_subject = new.subject, lesson_school_id = new.school_id where lesson_id = new.id;
    return null;
end
$$;
create trigger lesson_moves_marks after update of day, subject, school_id on lesson for each row
    when ((old.day, old.subject, old.school_id) <> (new.day, new.subject, new.school_id)) execute function move_marks_with_lesson();

analyze mark, owed_mark;
