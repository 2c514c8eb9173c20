create table till_purchase (
    id uuid primary key,
    school_id uuid not null,
    person_id uuid not null,
    day date not null,
    sold_at timestamptz not null,
    is_undone boolean not null
);
create index till_purchase_of_person on till_purchase (person_id, day);
create index till_purchase_of_school on till_purchase (school_id, day);
comment on table till_purchase is
    'From Canteen: when somebody bought something at a till, which shows that he was at school. It is kept for two weeks.';

create table presence_report (
    school_id uuid not null,
    day date not null,
    list_id uuid not null,
    digest uuid,
    reported_at timestamptz not null,
    primary key (school_id, day, list_id)
);
comment on table presence_report is 'What was last published today about who has been seen, so that only changes are published.';
comment on column presence_report.list_id is 'The class, or the school for its staff and the pupils of other schools.';
comment on column presence_report.digest is 'A hash of the published list; null if that was empty.';

create table stale_presence (
    school_id uuid not null,
    place_id uuid not null
);
create index stale_presence_of_school on stale_presence (school_id);
comment on table stale_presence is 'The classes, groups and schools whose sightings have changed since they were last published.';

create index door_press_of_school on door_press (school_id, day);

-- A day by the database's clock is less than a day from any school's.
create function stale_presence_of_rows() returns trigger language plpgsql set search_path from current set enable_seqscan = off as $$
begin
    insert into stale_presence (school_id, place_id)
    select distinct school_id, coalesce(group_id, class_id) from lesson
    where id = any(array(select distinct lesson_id from changed where lesson_day >= current_date - 1));
    return null;
end $$;

create trigger mark_stales_presence_insert after insert on mark referencing new table as changed
    for each statement execute function stale_presence_of_rows();
create trigger mark_stales_presence_update after update on mark referencing new table as changed
    for each statement execute function stale_presence_of_rows();
create trigger attendance_stales_presence_insert after insert on attendance referencing new table as changed
    for each statement execute function stale_presence_of_rows();
create trigger attendance_stales_presence_update after update on attendance referencing new table as changed
    for each statement execute function stale_presence_of_rows();

create function stale_presence_of_lesson() returns trigger language plpgsql set search_path from current as $$
begin
    insert into stale_presence (school_id, place_id) values (new.school_id, coalesce(new.group_id, new.class_id));
    return null;
end $$;

create trigger lesson_stales_presence after insert or update of called_at, all_present_at on lesson for each row
    when (new.called_at is not null and new.day >= current_date - 1) execute function stale_presence_of_lesson();
