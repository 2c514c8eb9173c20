-- What a lesson has given to a lesson of another class. Only what still stands as it was given is updated or taken back.
create table lesson_copy (
    source_id uuid not null references lesson on delete cascade,
    lesson_id uuid not null references lesson on delete cascade,
    -- Null if the lesson kept its own.
    topic text,
    -- The fingerprint of the homework with its settings and files; null if the lesson kept its own.
    homework uuid,
    primary key (source_id, lesson_id)
);
create index lesson_copy_of_lesson on lesson_copy (lesson_id);
