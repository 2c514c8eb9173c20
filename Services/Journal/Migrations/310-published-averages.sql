-- A pupil's averages as they were last published.
create table pupil_average (
    person_id uuid primary key,
    school_id uuid not null,
    version bigint not null,
    averages jsonb not null,
    -- When a mark that he owes falls due: the averages may change then without any write.
    recount_at timestamptz
);
create index pupil_average_of_school on pupil_average (school_id);
create index pupil_average_to_recount on pupil_average (recount_at) where recount_at is not null;

-- Pupils whose averages may have changed since. One may stand here many times, so that no two writers wait for each other.
create table stale_average (
    id uuid primary key default gen_random_uuid(),
    person_id uuid not null
);
create index stale_average_of_person on stale_average (person_id);

create function stale_averages_of_rows() returns trigger language plpgsql set search_path from current as $$
begin
    insert into stale_average (person_id) select distinct person_id from changed;
    return null;
end
$$;
create trigger mark_added after insert on mark
    referencing new table as changed for each statement execute function stale_averages_of_rows();
create trigger owed_mark_added after insert on owed_mark
    referencing new table as changed for each statement execute function stale_averages_of_rows();
create trigger owed_mark_deleted after delete on owed_mark
    referencing old table as changed for each statement execute function stale_averages_of_rows();
create trigger earlier_mark_added after insert on earlier_mark
    referencing new table as changed for each statement execute function stale_averages_of_rows();
create trigger earlier_mark_deleted after delete on earlier_mark
    referencing old table as changed for each statement execute function stale_averages_of_rows();

-- A comment or a signature changes no average. Forgetting a teacher rewrites both, also on the marks of pupils who are forgotten.
create function stale_average_of_row() returns trigger language plpgsql set search_path from current as $$
begin
    insert into stale_average (person_id) values (new.person_id);
    return null;
end
$$;
create trigger mark_changed after update on mark for each row
    when ((old.value, old.ended) is distinct from (new.value, new.ended)) execute function stale_average_of_row();
create trigger earlier_mark_changed after update on earlier_mark for each row
    when (old.marks is distinct from new.marks) execute function stale_average_of_row();

-- The argument names the column that holds the lesson.
create function stale_averages_of_lesson() returns trigger language plpgsql set search_path from current as $$
declare
    held uuid := coalesce(to_jsonb(new), to_jsonb(old)) ->> tg_argv[0];
begin
    insert into stale_average (person_id)
    select person_id from mark where lesson_id = held union select person_id from owed_mark where lesson_id = held;
    return null;
end
$$;
create trigger lesson_weighed_anew after update on lesson for each row
    when ((old.day, old.work, old.weight, old.tenths) is distinct from (new.day, new.work, new.weight, new.tenths))
    execute function stale_averages_of_lesson('id');
-- A further work that is new or gone weighs the marks in its place anew, too.
create trigger further_work_weighed_anew after insert or update or delete on further_work for each row
    execute function stale_averages_of_lesson('lesson_id');

create function stale_averages_of_school() returns trigger language plpgsql set search_path from current as $$
begin
    insert into stale_average (person_id) select person_id from pupil_average where school_id = coalesce(new.school_id, old.school_id);
    return null;
end
$$;
create trigger assessment_rule_changed after insert or update on assessment_rule for each row execute function stale_averages_of_school();
create trigger term_changed after insert or update or delete on term for each row execute function stale_averages_of_school();

insert into stale_average (person_id) select distinct person_id from mark where not ended;
