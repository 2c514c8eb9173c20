-- Replaces the saved town's schools by `:schools` copies of its large one. Only the rows that the officer's and the caterer's pages read
-- are copied, and the sales only for the month `:month`. The services may run meanwhile.
set session_replication_role = replica;
set synchronous_commit = off;
set jit = off;

-- The jobs would count the copies again from rows that they lack, so no job gets its turn at a school.
create function public.refuse_turn() returns trigger language plpgsql as $$ begin return null; end $$;
select format('create trigger refused before insert on %I.school_turn for each row execute function public.refuse_turn()', service)
from unnest('{journal,canteen,access,ledger}'::text[]) as service
\gexec

create temporary table original as select id from journal.directory_school where code = 'demo';

-- Canteen was saved with a seventh of the school's pupils, so each of them has six twins. Ledger's books were saved whole.
create temporary table copy as
select number, twin, int2send((28672 + 8 * number)::smallint) as mark, int2send((28672 + 8 * number + twin)::smallint) as twin_mark
from generate_series(1, :schools) as number, generate_series(0, 6) as twin;
analyze copy;

create function pg_temp.marked(id uuid, mark bytea) returns uuid language sql immutable as $$
    select encode(overlay(uuid_send(id) placing mark from 1), 'hex')::uuid
$$;

-- Copies the rows `t` of a table for each school `c`. With `twinned` columns, it copies them for each twin. All copies
-- have the same municipality and caterer, and `own` has expressions by column.
create procedure pg_temp.multiply(target regclass, chosen text, twinned text[] = '{}', own jsonb = '{}') language plpgsql as $$
begin
    execute format('create temporary table source as select * from %s where %s', target, chosen);
    execute (
        select format(
            'insert into %s (%s) overriding system value'
            ' select %s from source t, lateral (select * from copy where t.ctid is not null and (twin = 0 or %L) offset 0) c',
            target, string_agg(quote_ident(attname), ', '), string_agg(coalesce(own ->> attname, format(case
                when attname = any(twinned) then 'pg_temp.marked(t.%I, c.twin_mark)'
                when atttypid = 'uuid'::regtype and attname not in ('municipality_id', 'caterer_id') then 'pg_temp.marked(t.%I, c.mark)'
                when attname in ('sums', 'settled_sums')
                    then $x$regexp_replace(t.%I::text, '(?<="categoryID": ")....', encode(c.mark, 'hex'), 'g')::jsonb$x$
                else 't.%I' end, attname)), ', '), twinned <> '{}')
        from pg_attribute where attrelid = target and attnum > 0 and not attisdropped and attgenerated = '');
    drop table source;
end $$;

\set of_school '''school_id = (table original)'''
select format('call pg_temp.multiply(%L, %L, own => %L)', service || '.directory_school', 'id = (table original)',
        jsonb_build_object('name', $$'Школа № ' || 1000 + c.number$$, 'code', $$'copy-' || c.number$$)),
    format('call pg_temp.multiply(%L, %L)', service || '.directory_school_days', 'id = (table original)'),
    format('call pg_temp.multiply(%L, %L)', service || '.directory_class', :of_school),
    format($$update %I.directory_school set municipality_id = null, placements = null, admissions = null where code in ('demo', 'small')$$,
        service)
from unnest('{journal,canteen,access,ledger}'::text[]) as service
\gexec

select format('call pg_temp.multiply(%L, %L)', name, :of_school)
from unnest(array[
    'journal.school_attendance', 'canteen.portion_day', 'canteen.menu', 'canteen.meal_category', 'ledger.school_books',
    'ledger.meal_category', 'ledger.budget_part', 'ledger.told_month', 'ledger.supply_contract', 'ledger.supply_party',
    'ledger.money_holder', 'ledger.supplier_payment']) as name
\gexec

call pg_temp.multiply('access.device', :of_school,
    own => '{"name": "t.name || ''-'' || c.number", "broker_user": "null", "settings": "t.settings - ''serial''"}');
call pg_temp.multiply('canteen.meal_rate', 'category_id in (select id from canteen.meal_category where ' || :of_school || ')');
call pg_temp.multiply('canteen.directory_stay', :of_school, '{person_id}');
call pg_temp.multiply('canteen.meal_entitlement', :of_school, '{id, person_id}');

-- No page reads the goods of a sale, and they are most of its size. The indexes are built once, after the rows.
create temporary table sale_index as
select indexrelid::regclass::text as name, pg_get_indexdef(indexrelid) as definition from pg_index
where indrelid = 'canteen.sale'::regclass and not indisprimary;
select 'drop index ' || name from sale_index
\gexec
call pg_temp.multiply('canteen.sale', :of_school || format(' and date_trunc(''month'', day::timestamp) = %L order by sold_at', :'month'),
    '{person_id}', '{"id": "pg_temp.marked(md5(t.id::text)::uuid, c.twin_mark)", "items": "''[]''::jsonb", "basket": "''{}''::jsonb"}');
set maintenance_work_mem = '512MB';
select definition from sale_index
\gexec

vacuum analyze;
