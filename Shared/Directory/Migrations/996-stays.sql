-- The moves that are ordered for later days, and the children to whom a person has lost his rights, as Identity's events name them.
alter table directory_pupil add column coming_moves jsonb not null default '[]';
alter table directory_rights add column former_children jsonb not null default '[]';

-- Every stay of a pupil in a class. Both days are included; null means before the records began, or without an end.
-- The present stay has a last day when an order for a later day ends it.
create table directory_stay (
    person_id uuid not null,
    -- Orders the stays of one pupil: past ones are negative, the present one is 0, and coming ones are positive.
    position integer not null,
    phase text not null constraint directory_stay_phase_of_position
        check (phase = case when position < 0 then 'past' when position = 0 then 'present' else 'coming' end),
    school_id uuid not null,
    class_id uuid not null,
    from_on date,
    until_on date,
    -- The scheduled change of year that names the pupil. It marks his stay on the change's day, or his last stay before that day.
    change_id uuid,
    primary key (person_id, position)
);
create index directory_stay_class on directory_stay (class_id);
create index directory_stay_school on directory_stay (school_id, (coalesce(until_on, 'infinity')));
create index directory_stay_change on directory_stay (change_id) where change_id is not null;

-- The days that a pupil began in a class from which an order moved him on that day.
create table directory_begun_day (
    person_id uuid not null,
    day date not null,
    school_id uuid not null,
    class_id uuid not null,
    primary key (person_id, day, school_id)
);
create index directory_begun_day_school on directory_begun_day (school_id, day);

-- rebuild_stays.sql and keep_stays.sql are the living texts of these functions, which the table needs to be filled.
-- Rewrites the stays of these pupils from their states and from the scheduled changes of year of these schools.
create function rebuild_stays(pupils uuid[], schools uuid[]) returns void language plpgsql set search_path from current as $$
begin
    delete from directory_stay where person_id = any(pupils);

    insert into directory_stay (person_id, position, phase, school_id, class_id, from_on, until_on)
    select c.person_id, -row_number() over (partition by c.person_id order by c.until_at desc), 'past', c.school_id, c.class_id,
        (c.from_at at time zone zone.name)::date, (c.until_at at time zone zone.name)::date - 1
    from directory_past_class c
    cross join lateral (select coalesce((select time_zone from directory_school where id = c.school_id), 'Europe/Moscow')) zone (name)
    where c.person_id = any(pupils);

    with pupil as materialized (
        select p.id, p.school_id, case when not p.ended then p.class_id end as class_id, p.coming_moves,
            (p.placed_at at time zone coalesce((select time_zone from directory_school where id = p.school_id), 'Europe/Moscow'))::date
                as since
        from directory_pupil p where p.id = any(pupils)
    ), planned as materialized (
        select distinct on (place.person_id) place.person_id, y.id as change_id, y.day, y.school_id, place.class_id,
            p.class_id is not null and place.class_id is distinct from p.class_id as is_moved
        from directory_coming_year y cross join lateral unnest(y.pupil_ids, y.pupil_class_ids) as place (person_id, class_id)
        left join pupil p on p.id = place.person_id
        where y.school_id = any(schools) and y.day is not null and place.person_id = any(pupils)
            and y.school_id = coalesce(p.school_id, y.school_id)
        order by place.person_id, y.year
    ), ordered as materialized (
        -- An order between two classes of the old year lapses when the change of year has moved the pupil first.
        select p.id as person_id, m.day, m."schoolID" as school_id, m."classID" as class_id,
            m."classID" is null or m."schoolID" <> p.school_id as is_away
        from pupil p cross join lateral jsonb_to_recordset(p.coming_moves) as m (day date, "schoolID" uuid, "classID" uuid)
        left join planned y on y.person_id = p.id
        where not coalesce(y.is_moved and m.day >= y.day and m."schoolID" = y.school_id and m."classID" is not null, false)
    ), step as (
        select id as person_id, 0 as rank, since as day, school_id, class_id from pupil where class_id is not null
        union all
        -- The change of year does not bring back a pupil who leaves before it, and does not move one who was moved since its day.
        select y.person_id, 1, y.day, y.school_id, y.class_id from planned y left join pupil p on p.id = y.person_id
        where (p.class_id is null or p.since is null or p.since < y.day)
            and not exists (select from ordered o where o.person_id = y.person_id and o.is_away and o.day <= y.day)
        union all
        select person_id, 2, day, school_id, class_id from ordered
    ), turn as (
        select *, class_id is distinct from lag(class_id) over in_order as is_new from step
        window in_order as (partition by person_id order by rank > 0, day, rank)
    ), stay as (
        select person_id, case when rank = 0 then 0 else row_number() over in_order end as position, school_id, class_id,
            day as from_on, lead(day) over in_order - 1 as until_on
        from turn where is_new window in_order as (partition by person_id order by rank > 0, day, rank)
    )
    insert into directory_stay (person_id, position, phase, school_id, class_id, from_on, until_on, change_id)
    select s.person_id, s.position, case when s.position = 0 then 'present' else 'coming' end, s.school_id, s.class_id, s.from_on, s.until_on,
        case when s.position = max(s.position) filter (where s.school_id = y.school_id and (s.position = 0 or s.from_on <= y.day))
            over (partition by s.person_id) then y.change_id end
    from stay s left join planned y on y.person_id = s.person_id
    where s.class_id is not null;
end $$;

-- Keeps directory_stay equal to its sources, whoever writes them: also a copy of the service that knows no such table.
-- A change of year and a pupil's state arrive through different queues. The school's lock makes the later one see the earlier.
create function keep_stays() returns trigger language plpgsql set search_path from current as $$
declare
    pupils uuid[];
    schools uuid[];
begin
    if tg_table_name = 'directory_coming_year' then
        pupils := coalesce(old.pupil_ids, '{}') || coalesce(new.pupil_ids, '{}');
        schools := array[coalesce(new.school_id, old.school_id)];
        if pupils = '{}' then return null; end if;
        perform pg_advisory_xact_lock(hashtextextended(current_schema() || ' stays ' || schools[1], 0));
        schools := schools || array(select distinct school_id from directory_pupil where id = any(pupils));
    else
        if tg_table_name = 'directory_past_class' then
            pupils := array(select distinct person_id from changed);
        elsif tg_op = 'UPDATE' then
            pupils := array(
                select id from (
                    select id, school_id, class_id, ended, placed_at, coming_moves from changed
                    except select id, school_id, class_id, ended, placed_at, coming_moves from unchanged) moved);
        else
            pupils := array(select id from changed);
        end if;
        if pupils = '{}' then return null; end if;
        schools := array(select distinct school_id from directory_pupil where id = any(pupils) order by 1);
        perform pg_advisory_xact_lock_shared(hashtextextended(current_schema() || ' stays ' || school, 0)) from unnest(schools) school;
    end if;
    perform rebuild_stays(pupils, schools);
    return null;
end $$;

-- The triggers come before the rows: they lock out writers until the table is filled.
create trigger stays_of_new_pupils after insert on directory_pupil
    referencing new table as changed for each statement execute function keep_stays();
create trigger stays_of_moved_pupils after update on directory_pupil
    referencing old table as unchanged new table as changed for each statement execute function keep_stays();
create trigger stays_of_removed_pupils after delete on directory_pupil
    referencing old table as changed for each statement execute function keep_stays();
create trigger stays_of_new_past after insert on directory_past_class
    referencing new table as changed for each statement execute function keep_stays();
create trigger stays_of_changed_past after update on directory_past_class
    referencing new table as changed for each statement execute function keep_stays();
create trigger stays_of_removed_past after delete on directory_past_class
    referencing old table as changed for each statement execute function keep_stays();
create trigger stays_of_coming_year after insert or update or delete on directory_coming_year
    for each row execute function keep_stays();

select rebuild_stays(array_agg(id), array[school_id]) from directory_pupil group by school_id order by school_id;
analyze directory_stay;
