-- Makes a small database of a demo school's: the families of its sign-ins, the classes of the pupil's family, everybody who works
-- there, and whoever else it takes for every table to keep a row. Ledger keeps its books whole, so that they still add up.
\set ON_ERROR_STOP on
set session_replication_role = replica;

create temporary table filled (name regclass, is_shrunk boolean);
do $$
declare
    place record;
    has_rows boolean;
begin
    for place in
        select format('%I.%I', schemaname, tablename)::regclass as name, schemaname <> 'ledger' or tablename like 'directory_%' as is_shrunk
        from pg_tables where schemaname in ('identity', 'ledger', 'canteen', 'access', 'journal', 'notifier')
    loop
        execute format('select exists (select from %s)', place.name) into has_rows;
        insert into filled select place.name, place.is_shrunk where has_rows;
        if place.name::text like '%.inbox' then
            -- What was heard is remembered for repeats alone.
            execute format('delete from %s where ctid not in (select ctid from %1$s limit 100)', place.name);
        end if;
    end loop;
end $$;

create temporary table leaver as
with signed_in as (
    select id from identity.person where roster_number = any(string_to_array(:'people', ','))
), child as (
    select guardian_id, child_id from identity.guardianship where guardian_id in (select id from signed_in)
), family as (
    select child_id from child where guardian_id in (select guardian_id from child where child_id in (select id from signed_in))
), kept_pupil as (
    select person_id from identity.pupil
    where class_id in (select class_id from identity.pupil where person_id in (select child_id from family))
        or person_id in (select child_id from child)
)
select person_id as id from identity.pupil where person_id not in (select person_id from kept_pupil)
union
select guardian_id from identity.guardianship g
where not exists (select from identity.guardianship o join kept_pupil k on k.person_id = o.child_id where o.guardian_id = g.guardian_id)
    and not exists (select from identity.role_held r where r.person_id = g.guardian_id);
create index on leaver (id);

-- The leavers whom a row names, in whichever of its columns.
create function pg_temp.named(whole text) returns setof uuid language sql as $$
    select id from regexp_matches(whole, '[0-9a-f]{8}-[0-9a-f-]{27}', 'gi') as named join leaver on id = named[1]::uuid
$$;

-- Every foreign key, with the conditions that a child belongs to a parent and that it names one.
create temporary table link as
select c.conrelid::regclass as child, c.confrelid::regclass as parent,
    string_agg(format('child.%I = parent.%I', a.attname, b.attname), ' and ') as is_same,
    string_agg(format('child.%I is not null', a.attname), ' and ') as is_named
from pg_constraint c
    cross join lateral unnest(c.conkey, c.confkey) as pair (own, other)
    join pg_attribute a on a.attrelid = c.conrelid and a.attnum = pair.own
    join pg_attribute b on b.attrelid = c.confrelid and b.attnum = pair.other
where c.contype = 'f'
group by c.oid, c.conrelid, c.confrelid;

do $$
declare
    place regclass;
    texts text;
    keeps_one boolean;
begin
    -- A row goes with a leaver whom it names, or whom the row names that it belongs to.
    for texts in
        select format('select kept::text as whole from %s as kept', name) from filled where is_shrunk
        union all
        select format('select concat(child, parent) as whole from %s as child left join %s as parent on %s', child, parent, is_same)
        from link join filled on name = child where is_shrunk
        order by 1 desc
    loop
        execute format('select exists (select from (%s) as kept where not exists (select from pg_temp.named(whole)))', texts) into keeps_one;
        if not keeps_one then
            execute format('delete from leaver where id in (select pg_temp.named((%s limit 1)))', texts);
        end if;
    end loop;
    -- A child that stays keeps its parents.
    delete from leaver where id in (select guardian_id from identity.guardianship where child_id not in (select id from leaver));
    for place in select name from filled where is_shrunk loop
        execute format('delete from %s as kept where exists (select from pg_temp.named(kept::text))', place);
    end loop;
end $$;

-- What belonged to a row that is gone goes too, and what belonged to that.
do $$
declare
    link record;
    gone bigint;
    all_gone bigint := 1;
begin
    while all_gone > 0 loop
        all_gone := 0;
        for link in select * from pg_temp.link loop
            execute format(
                'delete from %s as child where %s and not exists (select from %s as parent where %s)',
                link.child, link.is_named, link.parent, link.is_same);
            get diagnostics gone = row_count;
            all_gone := all_gone + gone;
        end loop;
    end loop;
end $$;

do $$
declare
    place regclass;
    has_rows boolean;
    emptied regclass[];
begin
    for place in select name from filled loop
        execute format('select exists (select from %s)', place) into has_rows;
        if not has_rows then emptied := emptied || place; end if;
    end loop;
    if emptied is not null then raise exception 'no row is left in %', emptied; end if;
end $$;
