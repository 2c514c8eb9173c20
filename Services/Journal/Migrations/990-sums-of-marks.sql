-- What a pupil's marks of some days add up to, with one element of each array for a subject (`MarkSums`). His rows never overlap.
create table mark_sum (
    person_id uuid not null,
    starts_on date not null,
    ends_on date not null,
    subjects text[] not null,
    weighted integer[] not null,
    sixths integer[] not null,
    plain integer[] not null,
    attempts integer[] not null,
    marks integer[] not null,
    firsts integer[] not null,
    primary key (person_id, starts_on)
);

-- Days of a pupil whose sums no longer hold. He may stand here many times, so that no two writers wait for each other.
-- `stale_average` cannot serve: an older copy of the service takes its notes and leaves the sums.
create table stale_mark_sum (
    id uuid primary key default gen_random_uuid(),
    person_id uuid not null,
    starts_on date not null default '1900-01-01',
    ends_on date not null default '2199-12-31'
);
create index stale_mark_sum_of_person on stale_mark_sum (person_id);

create function stale_sums_of_marks() returns trigger language plpgsql set search_path from current as $$
begin
    insert into stale_mark_sum (person_id, starts_on, ends_on)
    select person_id, min(lesson_day), max(lesson_day) from changed group by person_id;
    return null;
end
$$;

create function stale_sums_of_mark() returns trigger language plpgsql set search_path from current as $$
begin
    insert into stale_mark_sum (person_id, starts_on, ends_on)
    select old.person_id, old.lesson_day, old.lesson_day union select new.person_id, new.lesson_day, new.lesson_day;
    return null;
end
$$;

-- The argument names the column that holds the lesson.
create function stale_sums_of_lesson() returns trigger language plpgsql set search_path from current as $$
declare
    held uuid := coalesce(to_jsonb(new), to_jsonb(old)) ->> tg_argv[0];
begin
    insert into stale_mark_sum (person_id, starts_on, ends_on)
    select distinct person_id, lesson_day, lesson_day from mark where lesson_id = held;
    return null;
end
$$;

-- A former pupil's retakes count by the rule of the school that gave them.
create function stale_sums_of_rule() returns trigger language plpgsql set search_path from current as $$
declare
    school uuid := coalesce(new.school_id, old.school_id);
begin
    if new.retakes is not distinct from old.retakes then return null; end if;
    insert into stale_mark_sum (person_id)
    select id from directory_pupil where school_id = school
    union
    select person_id from mark join lesson on lesson.id = lesson_id
    where attempt > 1 and not mark.ended and school_id = school;
    return null;
end
$$;

-- The sums stay right when a term changes, but no longer fit the periods that are asked for.
create function stale_sums_of_term() returns trigger language plpgsql set search_path from current as $$
begin
    if (new.starts_on, new.ends_on) is not distinct from (old.starts_on, old.ends_on) then return null; end if;
    insert into stale_mark_sum (person_id, starts_on, ends_on)
    select id, least(old.starts_on, new.starts_on), greatest(old.ends_on, new.ends_on)
    from directory_pupil where school_id = coalesce(new.school_id, old.school_id);
    return null;
end
$$;

-- All locks or none: a teacher who saves at an older copy holds one of these tables and asks for the next.
do $$
begin
    loop
        begin
            set local lock_timeout = '200ms';
            lock table lesson, further_work, mark, assessment_rule, term in share row exclusive mode;
            set local lock_timeout = default;
            return;
        exception when lock_not_available or deadlock_detected then
            perform pg_sleep(0.3);
        end;
    end loop;
end
$$;

-- Few marks are given long after their lesson: asking this small index spares the other lessons a look at their marks.
-- It has all that `KeptLesson.daysForMarks` calls late, in any time zone.
create index mark_given_late on mark (lesson_id) where version = 1 and given_at at time zone 'UTC' > lesson_day + 8;

create trigger sums_of_new_marks after insert on mark
    referencing new table as changed for each statement execute function stale_sums_of_marks();
create trigger sums_of_deleted_marks after delete on mark
    referencing old table as changed for each statement execute function stale_sums_of_marks();
-- A lesson's new day or subject is copied to its marks, and so comes here.
create trigger sums_of_changed_mark after update on mark for each row
    when ((old.value, old.ended, old.person_id, old.lesson_id, old.lesson_day, old.lesson_subject)
            <> (new.value, new.ended, new.person_id, new.lesson_id, new.lesson_day, new.lesson_subject)
        or (old.place, old.part, old.attempt) <> (new.place, new.part, new.attempt))
    execute function stale_sums_of_mark();
create trigger sums_of_changed_lesson after update on lesson for each row
    when ((old.weight, old.tenths, old.number, old.school_id)
        is distinct from (new.weight, new.tenths, new.number, new.school_id))
    execute function stale_sums_of_lesson('id');
create trigger sums_of_further_work after insert or update or delete on further_work
    for each row execute function stale_sums_of_lesson('lesson_id');
create trigger sums_of_rule after insert or update or delete on assessment_rule
    for each row execute function stale_sums_of_rule();
create trigger sums_of_term after insert or update or delete on term for each row execute function stale_sums_of_term();

-- Also for rows that are loaded with `session_replication_role = replica`, which silences other triggers.
alter table mark enable always trigger sums_of_new_marks, enable always trigger sums_of_deleted_marks,
    enable always trigger sums_of_changed_mark;
alter table lesson enable always trigger sums_of_changed_lesson;
alter table further_work enable always trigger sums_of_further_work;
alter table assessment_rule enable always trigger sums_of_rule;

insert into stale_mark_sum (person_id) select id from directory_pupil p
where exists (select from mark where person_id = p.id) and not exists (select from erased_pupil where person_id = p.id);
