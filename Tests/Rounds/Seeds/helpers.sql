-- A service's file begins with the rows that all its rounds need. Each section then names a round, the table in which the poisoned
-- school's writes fail, and what is selected to see that a school was served exactly once. All rows are written for each of two schools.

-- The identifier of the school at hand, and of its one pupil, device, contract and so on; `own(2)` where a table needs a second.
create function own(number integer default 1) returns uuid language sql stable
    return (left(current_setting('test.school'), -1) || number)::uuid;

-- What `UUID.derived(from:_:)` makes of `own()`.
create function derived(name text) returns text language sql stable as $$
    select left(encode(set_byte(set_byte(hash, 6, get_byte(hash, 6) & 15 | 128), 8, get_byte(hash, 8) & 63 | 128), 'hex'), 32)
    from sha256(uuid_send(own()) || name::bytea) as hash
$$;

-- Inserts a row from names and values in turn. Required columns that are not named get `own()`, 1, false or a day long past.
create function put(target regclass, variadic pairs text[] default '{}') returns void language plpgsql as $$
declare
    given jsonb := jsonb_object(pairs);
begin
    execute (
        select format('insert into %s (%s) values (%s)', target, string_agg(quote_ident(attname), ', '), string_agg(quote_literal(coalesce(
            given ->> attname,
            case when typname in ('uuid', 'text') then own()::text when typcategory = 'N' then '1' when typcategory = 'B' then 'false'
                when typcategory = 'D' then '2020-01-15' when typcategory = 'A' then '{}' else '[]' end)), ', '))
        from pg_attribute join pg_type t on t.oid = atttypid
        where attrelid = target and attnum > 0 and (given ? attname or attnotnull and not atthasdef and attidentity = ''));
end $$;

-- The school with a class and a pupil, as Directory keeps them.
create function put_directory() returns void language sql as $$
    select put('directory_school', 'time_zone', 'Europe/Moscow');
    select put('directory_class', 'grade', '5', 'letter', 'А');
    select put('directory_pupil', 'class_id', own()::text);
    select rebuild_stays(array[own()], array[own()]);
    select put('directory_person', 'gender', 'female', 'accent', 'sea', 'is_pupil', 'true', 'school_id', own()::text, 'class_id', own()::text);
$$;

create function poison() returns trigger language plpgsql as $$
begin
    if concat(old, new) like '%11111111-%' then raise 'poisoned'; end if;
    return null;
end $$;
