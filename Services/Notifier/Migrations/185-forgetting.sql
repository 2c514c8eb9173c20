-- Files hang on what was said in an appeal and go with it, whoever brought them.
create function forget_files_of_entry() returns trigger language plpgsql as $$
begin
    delete from attached_file where thing_id = old.id;
    return old;
end
$$;
create trigger appeal_entry_takes_files_along after delete on appeal_entry for each row execute function forget_files_of_entry();

-- Of which children a letter told, in their own parts and in the lines for staff.
create index digest_by_child on digest using gin (jsonb_path_query_array(content, '$.*[*].childID')) where content is not null;
