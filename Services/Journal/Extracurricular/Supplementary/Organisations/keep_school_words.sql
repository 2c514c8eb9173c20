-- revision 1
-- Keeps the name in school_words the same as Directory's, so that a search need not read and stem every organisation's name.
create or replace function keep_school_words() returns trigger language plpgsql set search_path from current as $$
begin
    insert into school_words (school_id, name) values (new.id, new.name)
    on conflict (school_id) do update set name = excluded.name;
    return null;
end
$$;

create or replace trigger words_of_new_school after insert on directory_school
    for each row execute function keep_school_words();
create or replace trigger words_of_renamed_school after update on directory_school
    for each row when (old.name <> new.name) execute function keep_school_words();
