-- revision 1
-- Rewrites the stays of these pupils from their states and from the scheduled changes of year of these schools.
create or replace function rebuild_stays(pupils uuid[], schools uuid[]) returns void language plpgsql set search_path from current as $$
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
