-- Erases the stored records that show who opened or answered an anonymous poll (PO-4).
delete from announcement_reading r using poll p where p.announcement_id = r.announcement_id and p.is_anonymous;

delete from ping using poll p where p.is_anonymous and ping.path = '/notifier/polls/' || p.announcement_id;

-- The same identifier as `UUID.derived`.
create function derived_id(parent uuid, name text) returns uuid language sql immutable as $$
    select encode(set_byte(set_byte(hash, 6, get_byte(hash, 6) & 15 | 128), 8, get_byte(hash, 8) & 63 | 128), 'hex')::uuid
    from substr(sha256(uuid_send(parent) || convert_to(name, 'UTF8')), 1, 16) as hash
$$;

-- A withdrawn letter marks a reader, and a reminder marks a silent family.
with news as (
    select case when number = 0 then q.announcement_id else derived_id(q.announcement_id, 'reminder ' || number) end as id
    from poll p join question q using (announcement_id) cross join generate_series(0, q.reminders) as number
    where p.is_anonymous
), erased as (
    delete from letter l using news where l.kind = 'announcement' and split_part(l.name, '.', 2) = news.id::text
    returning news.id, l.email
)
delete from mailed where id in (
    select derived_id(erased.id, lower(erased.email) || E'\n' || code) from erased cross join unnest(array['ru', 'en']) as code);

drop function derived_id;

-- A digest that mentions the poll marks a silent family. All the school's digests of those days lose the school's lead and the
-- preview, because otherwise the erasure itself would mark the same families.
-- Each digest is parsed once and joined by equality, so the cost does not grow with polls times digests.
with anonymous as materialized (
    select a.id::text, s.name, a.published_at, a.last_on
    from poll p join announcement a on a.id = p.announcement_id left join directory_school s on s.id = a.school_id
    where p.is_anonymous
), stored as materialized (
    select d.id, d.until, d.day, d.content ->> 'school' as schools,
        array(select left(rest, 36) from unnest((string_to_array(d.content::text, '/notifier/polls/'))[2:]) as rest) as polls
    from digest d
    where d.content is not null and d.until >= (select min(published_at) from anonymous)
        and d.day <= (select max(last_on) + 1 from anonymous)
), of_schools as materialized (
    select named.schools, a.* from (select distinct schools from stored) named join anonymous a on strpos(named.schools, a.name) > 0
), mentions as materialized (
    select id, unnest(polls) as poll from stored
), concerned as (
    select id, array_agg('/notifier/polls/' || poll) as paths
    from (
        select d.id, a.id as poll from stored d join of_schools a using (schools) where d.until >= a.published_at and d.day <= a.last_on + 1
        union select m.id, m.poll from mentions m join anonymous a on a.id = m.poll) pairs
    group by id
), cleaned as (
    select d.id, told.announced, d.notices - told.erased as notices, (
        select coalesce(jsonb_agg(item order by place), '[]')
        from jsonb_array_elements(d.content -> 'actions') with ordinality as t (item, place)
        where coalesce(item #>> '{link,path}', '') <> all(c.paths)) as actions
    from concerned c join digest d using (id) cross join lateral (
        select coalesce(jsonb_agg(item order by place) filter (where item ->> 'path' <> all(c.paths)), '[]') as announced,
            count(*) filter (where item ->> 'path' = any(c.paths)) as erased
        from jsonb_array_elements(d.content -> 'announced') with ordinality as t (item, place)) told
)
update digest d set notices = c.notices,
    content = case when d.content -> 'kids' <> '[]' or d.content -> 'staff' <> '[]' or c.announced <> '[]' then
        d.content - 'lead' || jsonb_build_object('preview', '', 'actions', c.actions, 'announced', c.announced, 'count', c.notices) end
from cleaned c where c.id = d.id;
