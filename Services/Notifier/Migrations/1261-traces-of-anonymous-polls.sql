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
with concerned as (
    select d.id, array_agg('/notifier/polls/' || a.id) as paths
    from poll p join announcement a on a.id = p.announcement_id
    left join directory_school s on s.id = a.school_id
    join digest d on d.until >= a.published_at and d.day <= a.last_on + 1
    where p.is_anonymous and (strpos(d.content ->> 'school', s.name) > 0 or strpos(d.content::text, a.id::text) > 0)
    group by d.id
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
