-- What the other scripts share. No trigger fires and no reference is checked in their sessions.
set session_replication_role = replica;
set timezone = :'zone';
set work_mem = '256MB';
set jit = off;
set application_name = tool;

-- `UUID.derived`.
create function pg_temp.derived(parent uuid, name text) returns uuid language sql immutable strict as $$
    select encode(set_byte(set_byte(word, 6, get_byte(word, 6) & 15 | 128), 8, get_byte(word, 8) & 63 | 128), 'hex')::uuid
    from substring(sha256(uuid_send(parent) || convert_to(name, 'UTF8')) for 16) as word
$$;

-- The school days of this year and the four before it, which have the same terms.
create temporary table school_day as
select back, day::date, row_number() over (partition by back order by day) as place, term.name as term
from (select distinct name, starts_on, ends_on from journal.term where ends_on > :'today') term, generate_series(0, 4) as back,
    generate_series(starts_on - back * interval '1 year', ends_on - back * interval '1 year', '1 day') as day
where extract(isodow from day) <= 5;
analyze school_day;
