-- revision 1
-- Fills audit_person for every new entry of the log, also for one that an older version of the service writes.
create or replace function note_audit_people() returns trigger language plpgsql set search_path from current as $$
begin
    insert into audit_person (school_id, person_id)
    select school_id, person_id from unnest(new.schools) school_id, unnest(array[new.by_person_id, new.about_person_id]) person_id
    where person_id is not null order by 1, 2
    on conflict do nothing;
    return null;
end $$;
create or replace trigger audit_notes_people after insert on audit for each row execute function note_audit_people();
