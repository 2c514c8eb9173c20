-- The roles of directory_rights that have not ended, one row each, for those who ask who works at a school.
create table directory_role (
    person_id uuid not null,
    school_id uuid not null,
    role text not null,
    class_id uuid
);
create index directory_role_person on directory_role (person_id);
create index directory_role_school on directory_role (school_id, role);

-- The triggers come before the rows: they lock out writers until the table is filled. keep_roles.sql is their living text.
create or replace function keep_roles() returns trigger language plpgsql set search_path from current as $$
begin
    if tg_op <> 'INSERT' then
        delete from directory_role where person_id = old.id;
    end if;
    if tg_op <> 'DELETE' and not new.ended then
        insert into directory_role (person_id, school_id, role, class_id)
        select new.id, held."schoolID", held.role, held."classID"
        from jsonb_to_recordset(new.roles) as held ("schoolID" uuid, role text, "classID" uuid);
    end if;
    return null;
end $$;
create or replace trigger roles_given after insert on directory_rights
    for each row when (new.roles <> '[]') execute function keep_roles();
create or replace trigger roles_changed after update on directory_rights
    for each row when ((old.id, old.roles, old.ended) is distinct from (new.id, new.roles, new.ended)) execute function keep_roles();
create or replace trigger roles_removed after delete on directory_rights
    for each row execute function keep_roles();

insert into directory_role (person_id, school_id, role, class_id)
select r.id, held."schoolID", held.role, held."classID"
from directory_rights r cross join lateral jsonb_to_recordset(r.roles) as held ("schoolID" uuid, role text, "classID" uuid)
where not r.ended
order by held."schoolID", r.id;

-- Groups change seldom and are read on every page, so the index keeps no list of pending entries.
create index directory_group_classes on directory_group using gin (class_ids) with (fastupdate = off);
create index directory_ended_session_age on directory_ended_session (ended_at);

analyze directory_role;
