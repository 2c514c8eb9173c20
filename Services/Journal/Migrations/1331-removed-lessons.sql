-- Lessons that held nothing but a copy, which was taken back. Other services know them by their last version.
create table removed_lesson (
    id uuid primary key,
    school_id uuid not null,
    class_id uuid not null,
    group_id uuid,
    day date not null,
    number integer not null,
    subject text not null,
    version bigint not null
);

-- A lesson that is recorded again continues its versions, or its events would be ignored as outdated.
create function continue_lesson_version() returns trigger language plpgsql set search_path from current as $$
declare
    last_version bigint;
begin
    delete from removed_lesson where id = new.id returning version into last_version;
    new.version := coalesce(last_version + 1, new.version);
    return new;
end
$$;
create trigger lesson_continues_version before insert on lesson for each row execute function continue_lesson_version();
