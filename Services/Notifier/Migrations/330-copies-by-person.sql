-- A person's file and his erasure take the copies that he has deleted too, which the indexes of his box leave out.
create index message_copy_of_person on message_copy (person_id);
