-- Gives every school in the database yesterday's passages and meals on 170 school days of the year before this one.
create temporary table repetition as
select day, place, day - (date :'today' - 1) as shift, count(*) over () as days
from school_day where back = 1 and place <= 170 order by day;

-- Repeats the rows `t` of `source` on each day `r`. The columns in `renamed` get other identifiers, and `own` has expressions by column.
create procedure pg_temp.repeat(target regclass, source text, renamed text[], own jsonb = '{}', days text = 'true') language plpgsql as $$
begin
    execute format('create temporary table original as select t.* from %s t %s', target, source);
    execute (
        select format(
            'insert into %s (%s) select %s from repetition r, lateral (select * from original where r.place > 0 offset 0) t where %s',
            target, string_agg(quote_ident(attname), ', '), string_agg(coalesce(own ->> attname, format(case
                when attname = any(renamed)
                    then 'encode(overlay(uuid_send(t.%I) placing int2send(r.place::smallint) from 7), ''hex'')::uuid'
                when attname = 'month' then 'date_trunc(''month'', r.day)'
                when atttypid in ('date'::regtype, 'timestamptz'::regtype) then 't.%I + r.shift * interval ''1 day'''
                else 't.%I' end, attname)), ', '), days)
        from pg_attribute where attrelid = target and attnum > 0 and not attisdropped and attgenerated = '');
    drop table original;
end $$;

select format('where day = date %L - 1', :'today') as yesterday \gset
call pg_temp.repeat('access.passage', :'yesterday', '{id}');
-- Readings are kept for 90 days.
call pg_temp.repeat('access.reading', format('where occurred_at::date = date %L - 1', :'today'), '{}', '{"key": "t.key || r.day"}',
    'r.place > r.days - 60');
call pg_temp.repeat('notifier.notice', :'yesterday' || ' and kind in (''entered'', ''left'', ''purchase'')', '{id}');

create temporary table meal as
select s.id as sale, a.charge_id as charge from canteen.sale s join canteen.attempt a on a.sale_id = s.id :yesterday;
analyze meal;
call pg_temp.repeat('canteen.sale', 'join meal on sale = t.id', '{id}');
call pg_temp.repeat('canteen.attempt', 'join meal on charge = t.charge_id', '{charge_id, sale_id}');
call pg_temp.repeat('canteen.booked_charge', 'join meal on charge = t.charge_id', '{id, charge_id, sale_id}');
call pg_temp.repeat('canteen.budget_part', 'join meal on charge = t.movement_id', '{movement_id, sale_id}');

-- An account begins the year with one top-up for all its meals, and ends it empty. This year's places follow.
set search_path = ledger;
create temporary table paid as
select account_id, amount, position, balance from entry join meal on charge = transfer_id
union all select account_id, -amount, position, balance from charge c join meal on charge = c.id where payee_id is not null
union all select payee_id, amount, null, null from charge c join meal on charge = c.id where payee_id is not null;
create temporary table chain as
select account_id, gen_random_uuid() as top_up, count(*) as places, -sum(amount)::bigint as spent, min(position) as first,
    max(balance - amount) as opening, (select max(days) from repetition) as days,
    (select register_id from meals_account a join school_books using (school_id) where a.id = account_id limit 1) as bank
from paid where position is not null group by account_id;
create unique index on chain (account_id);

update entry t set position = position + 1 + days * places from chain c where c.account_id = t.account_id;
update charge t set position = position + 1 + days * places from chain c where c.account_id = t.account_id and position is not null;
update meals_account t set position = position + 1 + days * places from chain c where c.account_id = t.id;
update organisation_balance t set balance = balance + change
from (
    select account_id, sum(amount) as change from (
        select account_id, amount * (select max(days) from repetition) as amount from paid where position is null
        union all select bank, -spent * days from chain) changes
    group by account_id) c
where c.account_id = t.account_id;

-- Yesterday's rows have their new places by now.
select jsonb_build_object(
    'position', '(select t.position - first + 1 - (days - r.place + 1) * places from chain c where c.account_id = t.account_id)',
    'balance', '(select t.balance - opening + (days - r.place + 1) * spent from chain c where c.account_id = t.account_id)') as placed \gset
call pg_temp.repeat('charge', 'join meal on charge = t.id', '{id, sale_id}', :'placed');
call pg_temp.repeat('entry', 'join meal on charge = t.transfer_id', '{transfer_id}', :'placed');
call pg_temp.repeat('transfer', 'join meal on charge = t.id', '{id, sale_id}');
call pg_temp.repeat('organisation_entry', 'join meal on charge = t.transfer_id', '{transfer_id}');
call pg_temp.repeat('budget_part', 'join meal on charge = t.movement_id', '{movement_id, charge_id}');

create temporary table top_up as
select top_up as id, account_id, bank, spent * days as amount, (select min(day) from repetition) as day from chain;
insert into transfer (id, kind, account_id, made_at, business_on, amount, what, method)
select id, 'topUp', account_id, day, day, amount, 'ПАО Сбербанк', 'bankRegister' from top_up;
insert into charge (id, decided_at, state, number) select id, day, 'transfer', 1 from top_up;
insert into entry (transfer_id, account_id, amount, position, balance)
select id, account_id, amount, 1, amount from top_up union all select id, bank, -amount, null, null from top_up;
insert into organisation_entry (account_id, made_at, transfer_id, amount, kind) select bank, day, id, -amount, 'topUp' from top_up;
reset search_path;
