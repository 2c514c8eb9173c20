-- revision 1
-- Keeps directory_role equal to the roles in directory_rights, whoever writes them: also a copy of the service that knows no such table.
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
