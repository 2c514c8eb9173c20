-- The words of each school's name, by which the navigator finds its programmes. `keep_school_words` follows Directory.
create table school_words (
    school_id uuid primary key,
    name text not null,
    words tsvector not null generated always as (
        to_tsvector('russian', regexp_replace(translate(lower(normalize(name)), 'ё', 'е'), '[^[:alnum:]]+', ' ', 'g'))
        || to_tsvector('simple', regexp_replace(translate(lower(normalize(name)), 'ё', 'е'), '[^[:alnum:]]+', ' ', 'g'))) stored
);
insert into school_words (school_id, name) select id, name from directory_school;

create index school_by_words on school_words using gin (words) with (fastupdate = off);
create index programme_by_words on programme using gin (words) with (fastupdate = off);
