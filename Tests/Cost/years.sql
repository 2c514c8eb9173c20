-- Gives the school `:years` earlier years (at most nine), each a copy of its past. The services must be stopped.
-- People, classes, accounts and rules last from year to year. Every other table with a day, a time or a year is the school's past,
-- and so is what belongs to its rows. A copy that collides with its original is a state, of which there is only one, and is left out.
begin;
set session_replication_role = replica;
set work_mem = '256MB';
set jit = off;
set auto_explain.log_min_duration = -1;

create temporary table earlier as
select number::integer, digit from unnest('{0,1,2,3,6,9,a,b,c}'::text[]) with ordinality as digits (digit, number) where number <= :years;

create temporary table lasting as
select oid from pg_class where oid::regclass::text ~ any (array[
    '\.(directory_.*|inbox|outbox|web_.*|push_.*|database_.*|migration|living_text|needed_state)$',
    '\.(protective_act|recent_erasure|replay_cursor|run_closing|school_turn)$',
    '\.(books_check|brought_list|year_change.*)$',
    '^identity\.(?!audit$|look$|pupil_order$|order_line$|invitation$)',
    '^access\.(allow_list.*|card|former_card_status|device|spare_card|library_book|library_copy)$',
    '^canteen\.(known_card|diet|meal_category|meal_rate|meal_entitlement|meal_wish|sales_comparison|town_category.*)$',
    '^(canteen|ledger)\.opening_(list|row|line|balance)$',
    '^ledger\.set_aside_payout$',
    '^journal\.(study_.*|programme.*|contract_funding|quiz|quiz_list|quiz_question|attached_.*|course_.*|stale_.*)$',
    '^ledger\.(account|meals_account|meal_category|meal_entitlement|partner|paid_service|service_price|subscription|told_month)$',
    '^ledger\.(certificate.*|funding.*|chosen_programme|desk_owner)$',
    '^notifier\.(digest_due|known_card|meal_category|meal_entitlement|attached_.*)$']);

create temporary table past as
with recursive own as (
    select oid from pg_class
    where relkind = 'r' and relnamespace::regnamespace::text in ('identity', 'ledger', 'canteen', 'access', 'journal', 'notifier')
    except select oid from lasting
), found (oid) as (
    select oid from own join pg_attribute on attrelid = oid
    where attnum > 0 and (atttypid in ('date'::regtype, 'timestamptz'::regtype) or attname = 'year' or oid = 'ledger.entry'::regclass)
    union
    select conrelid from found join pg_constraint on confrelid = found.oid and contype = 'f' where conrelid in (select oid from own)
)
select oid from found;

-- What happened has another identifier in another year, wherever it is named: that of a copy has another digit of its version.
create temporary table happening (id uuid primary key);
select format('insert into happening select id from %s where id is not null on conflict do nothing', oid::regclass)
from past join pg_attribute on attrelid = oid and attname = 'id' and atttypid = 'uuid'::regtype
\gexec
insert into happening
select sale_id from ledger.charge where sale_id is not null union select lesson_id from notifier.lesson_record on conflict do nothing;
-- Some rows bear the identifier of what they are about.
select format('delete from happening where id in (select id from %s)', oid::regclass)
from lasting join pg_class using (oid) join pg_attribute on attrelid = oid and attname = 'id' and atttypid = 'uuid'::regtype
where relkind = 'r'
\gexec
analyze happening;

-- Each year of an account begins at the place and with the balance at which the one before ended.
create temporary table year_of_account as select id, position, balance from ledger.meals_account;
create unique index on year_of_account (id);

-- What stands in one column of a copied row; `t` is the original. Lessons keep their weekdays, and money its months.
create function pg_temp.copied(field pg_attribute) returns text language sql as $$
    select format(case
        when place in ('ledger.entry', 'ledger.charge') and field.attname in ('position', 'balance')
            then 't.%1$I - c.number * (select a.%1$I from year_of_account a where a.id = t.account_id)'
        when place = 'ledger.charge' and field.attname = 'number' then 't.%I - c.number * 100000000'
        when place = 'ledger.receipt' and field.attname = 'number' then 'c.number || ''/'' || t.%I'
        when place = 'access.library_loan' and field.attname = 'returned_on' then 'coalesce(t.%I, t.lent_on + 30) - 365 * c.number'
        when place = 'journal.timetable_line' and field.attname = 'until_on'
            then 'coalesce(t.%I, make_date(extract(year from t.from_on + 153)::integer, 5, 31)) - 364 * c.number'
        when kind = 'uuid' then $x$case when exists (select from happening h where h.id = t.%1$I)
            then overlay(t.%1$I::text placing c.digit from 15)::uuid else t.%1$I end$x$
        when kind in ('date', 'timestamp with time zone') and place ~ '^(ledger|canteen)' then '(t.%I - c.number * interval ''1 year'')::%s'
        when kind in ('date', 'timestamp with time zone') then '(t.%I - c.number * interval ''52 weeks'')::%s'
        when field.attname = 'year' then 't.%I - c.number'
        when field.attidentity <> '' then 't.%I - c.number * 100000000'
        else 't.%I' end, field.attname, kind)
    from format_type(field.atttypid, null) as kind, cast(field.attrelid::regclass as text) as place
$$;

-- This year comes last, and no place in an account is below one.
update ledger.entry e set position = e.position + :years * a.position, balance = e.balance + :years * a.balance
from year_of_account a where a.id = e.account_id;
update ledger.charge k set position = k.position + :years * a.position, balance = k.balance + :years * a.balance
from year_of_account a where a.id = k.account_id;
update ledger.meals_account set position = position * (:years + 1), balance = balance * (:years + 1);
update ledger.organisation_balance set balance = balance * (:years + 1);

-- One year after another, the oldest first.
select format(
    'insert into %s (%s) overriding system value select %s from (select * from earlier order by number desc) c,'
    ' lateral (select * from %1$s where c.number > 0 offset 0) t on conflict do nothing',
    oid::regclass, string_agg(quote_ident(a.attname), ', '), string_agg(pg_temp.copied(a), ', '))
from past join pg_attribute a on a.attrelid = oid and a.attnum > 0 and not a.attisdropped and a.attgenerated = ''
group by oid
\gexec

-- The accountant has closed the months of earlier years.
set search_path = ledger;
insert into told_month (id, school_id, month, version, sums, until, is_over, is_closed)
select gen_random_uuid(), t.school_id, (t.month - c.number * interval '1 year')::date, 1,
    replace(t.sums::text, extract(year from t.month) || '-', extract(year from t.month) - c.number || '-')::jsonb,
    t.until - c.number * interval '1 year', true, true
from told_month t, earlier c;
insert into closed_month (school_id, month, closed_at, budgets) select school_id, month, until, '[]' from told_month where is_closed
on conflict do nothing;
reset search_path;

-- The earlier years are closed, and nothing of them waits for the archive's round.
insert into journal.closed_year (school_id, year, closed_at)
select distinct school_id, year - c.number, now() from journal.result, earlier c
where year = (select max(year) from journal.result) on conflict do nothing;
insert into journal.archive_year (school_id, year, closed_at, surveyed_at)
select school_id, year, closed_at, now() from journal.closed_year on conflict do nothing;

-- Journal knows a class's day by `UUID.derived`.
update journal.class_day d set id = (
    select overlay(overlay(hash placing '8' from 13) placing to_hex(8 + ('x' || substr(hash, 17, 1))::bit(4)::integer % 4) from 17)::uuid
    from left(encode(sha256(uuid_send(d.class_id) || convert_to('day ' || d.day, 'UTF8')), 'hex'), 32) as hash)
where substr(d.id::text, 15, 1) <> '8';
commit;

-- The grown tables and their indexes are as dense as the restored ones were.
select format('vacuum full %s', oid::regclass), format('vacuum analyze %s', oid::regclass) from past
\gexec
