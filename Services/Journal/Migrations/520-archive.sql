-- For how many years a school keeps its books. Without a row: 5 and 25.
create table archive_terms (
    school_id uuid primary key,
    book_years integer not null,
    summary_years integer not null,
    set_by uuid not null,
    set_by_name text not null,
    set_at timestamptz not null,
    constraint archive_terms_sensible check (book_years >= 1 and summary_years >= book_years)
);

-- A closed year that the archive has looked at.
create table archive_year (
    school_id uuid not null,
    year integer not null,
    -- Of the closing that was seen, and when the classes were last listed.
    closed_at timestamptz,
    surveyed_at timestamptz,
    -- Null until a head has the year stored.
    asked_by uuid,
    asked_by_name text,
    asked_at timestamptz,
    primary key (school_id, year)
);

-- The work on one class of such a year. It is due while `done` is less than `wanted`.
create table archive_class (
    school_id uuid not null,
    year integer not null,
    class_id uuid not null,
    wanted bigint not null default 1,
    done bigint not null default 0,
    -- Until then a copy of Journal is at it.
    claimed_until timestamptz,
    has_failed boolean not null default false,
    -- Null until they are counted.
    gaps integer,
    -- Digests of the rows that its newest editions were compared with; null until it is stored.
    book_source text,
    summary_source text,
    primary key (school_id, year, class_id),
    foreign key (school_id, year) references archive_year
);
create index archive_class_due on archive_class (school_id, year) where done < wanted;

-- One edition of a class's book or summary. It never changes.
create table archive_volume (
    id uuid primary key,
    school_id uuid not null,
    year integer not null,
    class_id uuid not null,
    kind text not null,
    edition integer not null,
    made_at timestamptz not null,
    -- A digest of what it says, whatever day it was drawn on.
    wording text not null,
    sha256 text not null,
    content bytea not null,
    constraint archive_volume_once unique (school_id, year, class_id, kind, edition),
    constraint archive_volume_kind check (kind in ('book', 'summary'))
);
-- A PDF is packed already.
alter table archive_volume alter column content set storage external;

-- A head's decision to destroy a year's books or summaries after their term.
create table archive_removal (
    school_id uuid not null,
    year integer not null,
    kind text not null,
    kept_through integer not null,
    files integer not null,
    basis text not null,
    removed_by uuid not null,
    removed_by_name text not null,
    removed_at timestamptz not null,
    primary key (school_id, year, kind)
);

-- Something of a closed year was written. Rows are only added, so writers never wait for each other; the archive's round takes them away.
create table archive_touch (
    school_id uuid not null,
    year integer not null,
    touched_at timestamptz not null default now()
);
create index archive_touch_of_year on archive_touch (school_id, year, touched_at);

-- July and August may be in the books of both years.
create function touch_archive_by_lesson() returns trigger language plpgsql set search_path from current set enable_seqscan = off as $$
begin
    insert into archive_touch (school_id, year)
    select distinct y.school_id, y.year from lesson l join closed_year y on y.school_id = l.school_id
    where l.id = any(array(select distinct lesson_id from changed)) and l.day between make_date(y.year, 7, 1) and make_date(y.year + 1, 8, 31);
    return null;
end $$;

create function touch_archive_by_day() returns trigger language plpgsql set search_path from current as $$
begin
    insert into archive_touch (school_id, year)
    select distinct y.school_id, y.year from changed c join closed_year y on y.school_id = c.school_id
    where c.day between make_date(y.year, 7, 1) and make_date(y.year + 1, 8, 31);
    return null;
end $$;

create function touch_archive_by_substitution() returns trigger language plpgsql set search_path from current as $$
begin
    insert into archive_touch (school_id, year)
    select distinct y.school_id, y.year from changed c join closed_year y on y.school_id = c.school_id
    where c.held_on between make_date(y.year, 7, 1) and make_date(y.year + 1, 8, 31);
    return null;
end $$;

create function touch_archive_by_year() returns trigger language plpgsql set search_path from current as $$
begin
    insert into archive_touch (school_id, year)
    select distinct y.school_id, y.year from changed c join closed_year y on (y.school_id, y.year) = (c.school_id, c.year);
    return null;
end $$;

do $$
declare
    watched record;
begin
    for watched in
        select * from (values
            ('mark', 'lesson'), ('attendance', 'lesson'), ('owed_mark', 'lesson'), ('further_work', 'lesson'), ('lesson', 'day'),
            ('homework_task', 'day'), ('lesson_change', 'substitution'), ('result', 'year')
        ) as tables (name, way) cross join (values ('insert', 'new'), ('update', 'new'), ('delete', 'old')) as acts (act, side)
    loop
        execute format(
            'create trigger %I after %s on %I referencing %s table as changed for each statement execute function %I()',
            watched.name || '_' || watched.act || '_touches_archive', watched.act, watched.name, watched.side,
            'touch_archive_by_' || watched.way);
    end loop;
end $$;

-- A year's results are written out parallel by parallel.
create index result_of_school on result (school_id, year, grade);
