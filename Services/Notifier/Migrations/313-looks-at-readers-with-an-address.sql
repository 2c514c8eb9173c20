-- Somebody without an address needs no look, and one who is forgotten must leave no row.
create or replace function look_at_reader_again() returns trigger language plpgsql set search_path from current as $$
declare
    reader uuid := coalesce(new.person_id, old.person_id);
begin
    insert into digest_due (person_id) select reader
    where exists (select from contact where person_id = reader and email is not null)
        or exists (select from information_application where person_id = reader);
    return null;
end
$$;
