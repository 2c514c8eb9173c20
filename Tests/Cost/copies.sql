-- Adds `:copies` copies (at most nine) of everything in the database as other schools. The services must be stopped.
set session_replication_role = replica;

-- A copy's identifiers differ in the digit of their version, which ours have as 4, 5, 7 or 8.
create temporary table copy as
select number::integer, digit from unnest('{0,1,2,3,6,9,a,b,c}'::text[]) with ordinality as digits (digit, number) where number <= :copies;

-- Another account, card or roster number of the same form.
create function pg_temp.renumbered(original text, digit text) returns text language sql immutable as $$
    select case
        when original ~ '^[0-9A-Z]{8,32}$' then translate(left(md5(digit || original), length(original)), 'abcdef', '123456')
        when original <> '' then digit || '-' || original
        else original end
$$;

-- What stands in one column of a copied row; `t` is the original.
create function pg_temp.copied(field pg_attribute) returns text language sql as $$
    select format(case
        when kind = 'uuid' then 'overlay(t.%I::text placing c.digit from 15)::uuid'
        when field.attname in ('value', 'low16') and exists (select from pg_attribute where attrelid = field.attrelid and attname = 'low16')
            then 't.%I # c.number'
        when kind in ('bigint', 'integer') and (is_unique or field.attidentity <> '') then 't.%I + c.number * 100000000'
        when kind = 'bytea' and is_unique then 'sha256(t.%I || c.digit::bytea)'
        when kind = 'text' and (is_unique or field.attname ~ '^(roster_number|account_number|pupil_code)$|email$'
            or field.attrelid = 'identity.list_number'::regclass)
            then 'pg_temp.renumbered(t.%I, c.digit)'
        when kind in ('text', 'text[]', 'jsonb', 'uuid[]') then $x$case when t.%1$I::text not like '%%-____-____-%%' then t.%1$I
            else regexp_replace(t.%1$I::text, '(?<=[0-9a-f]{8}-[0-9a-f]{4}-)[4578]', c.digit, 'gi')::%2$s end$x$
        else 't.%I' end, field.attname, kind)
    from format_type(field.atttypid, null) as kind, lateral (
        -- Unique in the whole installation: in an index that no identifier is part of.
        select exists (
            select from pg_index i where i.indrelid = field.attrelid and i.indisunique and field.attnum = any(i.indkey) and not exists (
                select from pg_attribute where attrelid = i.indrelid and attnum = any(i.indkey) and atttypid = 'uuid'::regtype))
    ) as uniqueness (is_unique)
$$;

-- One copy after another, as schools lie in tables that were filled by imports. What belongs to the installation is not copied.
select format(
    'insert into %s (%s) overriding system value select %s from copy c, lateral (select * from %1$s where c.number > 0 offset 0) t'
    ' on conflict do nothing', k.oid::regclass, string_agg(quote_ident(a.attname), ', '), string_agg(pg_temp.copied(a), ', '))
from pg_class k join pg_attribute a on a.attrelid = k.oid and a.attnum > 0 and not a.attisdropped and a.attgenerated = ''
where k.relkind = 'r' and k.relnamespace::regnamespace::text in ('identity', 'ledger', 'canteen', 'access', 'journal', 'notifier')
    and k.relname !~ '^(inbox|outbox|web_.*|push_.*|.*signing_key)$'
group by k.oid having bool_or(a.atttypid = 'uuid'::regtype)
\gexec

-- Journal knows a class's day by `UUID.derived`.
update journal.class_day d set id = (
    select overlay(overlay(hash placing '8' from 13) placing to_hex(8 + ('x' || substr(hash, 17, 1))::bit(4)::integer % 4) from 17)::uuid
    from left(encode(sha256(uuid_send(d.class_id) || convert_to('day ' || d.day, 'UTF8')), 'hex'), 32) as hash)
where substr(d.id::text, 15, 1) <> '8';

vacuum analyze;
