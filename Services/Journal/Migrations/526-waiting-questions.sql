-- A list of questions waits in `brought_list`, at the door `quiz <id>`.
create index brought_list_at_door on brought_list (door);

-- Its pictures are attached to its questions from the start, and go with a list that is replaced or expires.
create function delete_pictures_of_list() returns trigger language plpgsql set search_path from current as $$
begin
    delete from attached_file where thing_id = any(array(
        select (question ->> 'id')::uuid
        from jsonb_array_elements(old.about::jsonb -> 'list' -> 'questions') as question));
    return null;
end
$$;
create trigger waiting_questions_deleted after delete on brought_list for each row
    when (old.door like 'quiz %' and old.taken_at is null) execute function delete_pictures_of_list();
