-- A comment or a signature changes no average. Forgetting a teacher rewrites both, also on the marks of pupils who are forgotten.
drop trigger mark_changed on mark;
drop trigger earlier_mark_changed on earlier_mark;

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

-- A further work that is new or gone weighs the marks in its place anew.
create or replace function stale_averages_of_lesson() returns trigger language plpgsql set search_path from current as $$
declare
    held uuid := coalesce(to_jsonb(new), to_jsonb(old)) ->> tg_argv[0];
begin
    insert into stale_average (person_id)
    select person_id from mark where lesson_id = held union select person_id from owed_mark where lesson_id = held;
    return null;
end
$$;
create trigger further_work_added_or_deleted after insert or delete on further_work for each row
    execute function stale_averages_of_lesson('lesson_id');
