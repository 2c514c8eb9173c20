-- The meals of the past as the tutor would have confirmed them, each at its own hour. Ledger's own function decides every charge;
-- Canteen gets the rows that its answer would have left, and Notifier the notices. No event is published, so no alert is sent.
begin;
set local search_path = ledger;
set local jit = off;

create function pg_temp.derived(parent uuid, name text) returns uuid language sql immutable
return (
    select encode(set_byte(set_byte(word, 6, get_byte(word, 6) & 15 | 128), 8, get_byte(word, 8) & 63 | 128), 'hex')::uuid
    from substr(sha256(uuid_send(parent) || convert_to(name, 'UTF8')), 1, 16) word);
-- The same number from 0 to 99 for the same words.
create function pg_temp.lot(words text) returns integer language sql immutable return abs(hashtext(words) % 100);

create temporary table served as
select m.id, menu.day, m.meal, m.ration, case m.meal when 'lunch' then 'Обед' else 'Завтрак' end as title, sum(d.price_kopecks)::bigint as price,
    jsonb_agg(jsonb_build_object('name', d.name, 'quantity', 1) order by d.position) as parts,
    (menu.day + case m.meal when 'lunch' then time '12:25' else time '09:35' end) at time zone :'zone' as at
from canteen.menu join canteen.meal m on m.menu_id = menu.id join canteen.dish d on d.meal_id = m.id
where menu.day = any(:'days'::date[]) and m.meal in ('breakfast', 'lunch')
group by m.id, menu.day;

-- No pupil of the demo has two categories.
create temporary table held as
select e.person_id, day, e.kind, c.id as category_id, r.meals, own.ration, r.amount_kopecks as rate, r.budget
from canteen.entitled e join canteen.meal_category c on c.id = e.category_id
left join canteen.subsidy_ration own on own.school_id = c.school_id and own.title = c.title
join unnest(:'days'::date[]) day on day between e.from_on and e.until_on
cross join lateral (select * from canteen.dated_rate where category_id = c.id and from_on <= day order by from_on desc limit 1) r;

create temporary table pupil as
select p.id, p.school_id, p.class_id, p.roster_number as number, c.grade, p.roster_number = any(:'family'::text[]) as is_of_family,
    bool_or(p.roster_number = any(:'family'::text[])) over (partition by p.class_id) as is_shown
from canteen.directory_pupil p join canteen.directory_class c on c.id = p.class_id
where not p.ended and p.placed_at is null;
analyze served, held, pupil, away;

-- Twice the tutor has ticked a child who was ill: the accountant finds them before she closes the month.
delete from away where (number, day) in (
    select distinct on (a.number) a.number, a.day from away a join pupil p on p.number = a.number
    where a.is_whole and p.grade <= 4 and not p.is_of_family and a.day < date_trunc('month', now() at time zone :'zone')
        and a.day = any(:'days'::date[])
    order by a.number, a.day limit 2);

create temporary table eaten as
select sale.id as sale_id, pg_temp.derived(sale.id, 'attempt 1') as charge_id, p.id as person_id, p.school_id, p.class_id,
    s.id as item, s.day, s.meal, s.title, s.price, s.parts, case when covered.is_covered then h.rate end as rate,
    s.at + case when p.grade = :late_grade then :'later'::interval else '0' end as at,
    jsonb_build_array(jsonb_build_object('meal', s.meal, 'ration', s.ration, 'price', s.price, 'quantity', 1)) as portions,
    case when covered.is_covered then jsonb_build_object(
        'schoolID', p.school_id, 'grade', p.grade, 'portions', jsonb_build_array(jsonb_build_object(
            'meal', s.meal, 'price', s.price, 'covers', jsonb_build_array(
                jsonb_build_object('categoryID', h.category_id, 'rate', h.rate, 'budget', h.budget)))))
    end as benefit
from pupil p cross join unnest(:'days'::date[]) as school (day)
left join held h on h.person_id = p.id and h.day = school.day
join served s on s.day = school.day and s.ration = coalesce(h.ration, case when p.grade <= 4 then '1-4 классы' else '5-11 классы' end)
cross join lateral (select coalesce(s.meal = any(h.meals), false) as is_covered) covered
cross join lateral (select pg_temp.derived(p.id, 'meal ' || to_char(s.day, 'YYYY-MM-DD') || ' ' || s.meal) as id) sale
where h.kind is distinct from 'home' and not exists (select from away a where a.number = p.number and a.day = s.day)
    -- Most families pay for lunch, and now and then a child leaves it. Beyond the family's classes, only the whole past has that.
    and (covered.is_covered or s.meal = 'lunch' and (p.is_shown or :'is_whole'::boolean)
        and (p.is_of_family or pg_temp.lot(p.number) < 70) and pg_temp.lot(p.number || s.day) < 94);
create index on eaten (at);
analyze eaten (at, charge_id);

-- On the morning of his first meal of a month the family pays in what the month will cost, in round fifties. The demo's family
-- adds enough for what its sons buy today before the cash desk's receipt.
create temporary table paid_in as
select pg_temp.derived(person_id, 'paid in ' || min(day)) as id, person_id, min(day) as day,
    (min(day) + time '07:20') at time zone :'zone' as at,
    (ceil(sum(own) / 5000.0) * 5000 + 15000 * (person_id in (select id from pupil where is_of_family))::integer)::bigint as amount
from (
    select person_id, day, sum(price) - least(coalesce(sum(price) filter (where rate is not null), 0), coalesce(max(rate), 0)) as own
    from eaten group by person_id, day
) daily
group by person_id, date_trunc('month', day) having sum(own) > 0;

create temporary table tutor as select id from canteen.directory_person where roster_number = :'tutor';

do $$
declare
    moment timestamptz;
begin
    for moment in select at from eaten union select at from paid_in order by 1 loop
        with mine as (
            update meals_account m set balance = m.balance + p.amount, position = m.position + 1, version = m.version + 1
            from paid_in p where p.at = moment and m.person_id = p.person_id
            returning p.id, p.day, p.amount, m.id as account_id, m.position, m.balance,
                (select b.register_id from school_books b where b.school_id = m.school_id) as bank_id
        ), moved as (
            insert into transfer (id, kind, account_id, made_at, business_on, amount, what, method)
            select id, 'topUp', account_id, moment, day, amount, 'ПАО Сбербанк', 'bankRegister' from mine
        ), noted as (
            insert into organisation_movement (account_id, amount) select bank_id, -sum(amount) from mine group by bank_id
        )
        insert into entry (transfer_id, account_id, amount, position, balance)
        select id, account_id, amount, position, balance from mine union all select id, bank_id, -amount, null, null from mine;

        perform from (
            select array_agg(e.charge_id) as ids, array_agg(e.sale_id) as sales, array_agg(1) as attempts, array_agg(e.person_id) as persons,
                array_agg(e.price) as amounts, array_agg('collective'::text) as purchases, array_agg(e.title) as whats,
                array_agg((select id from tutor)) as bys, array_agg(e.at) as sold,
                array_agg(jsonb_strip_nulls(jsonb_build_object(
                    'mealDay', e.day, 'portions', e.portions, 'benefit', e.benefit, 'budgetAccountID', budget.id))) as details
            from eaten e join account budget on budget.school_id = e.school_id and budget.kind = 'municipality' and budget.person_id is null
            where e.at = moment having count(*) > 0
        ) c cross join lateral decide_charges(
            c.ids, c.sales, c.attempts, c.persons, c.amounts, c.purchases, c.whats, null, c.bys, c.sold, null, null, null, moment, c.details);
    end loop;
end $$;

insert into canteen.sale (id, school_id, till_name, person_id, kind, meal, amount_kopecks, items, basket, sold_by, sold_at, received_at, day,
    state, class_id, portions, benefit, budget_kopecks)
select e.sale_id, e.school_id, '', e.person_id, 'collective', e.meal, e.price,
    jsonb_build_array(jsonb_build_object('name', e.title, 'quantity', 1, 'price', e.price, 'parts', e.parts)),
    jsonb_build_array(jsonb_build_object('item', upper(e.item::text), 'quantity', 1)), k.by_id, e.at, e.at, e.day, 'completed', e.class_id,
    e.portions, e.benefit, k.budget
from eaten e join charge k on k.id = e.charge_id and k.state = 'posted' order by e.at;

insert into canteen.attempt (charge_id, sale_id, number, state, asked_at, charged_on, charged_kopecks, charged_at, month)
select k.id, k.sale_id, 1, 'accepted', k.decided_at, k.business_on, k.amount, k.decided_at, k.month
from eaten e join charge k on k.id = e.charge_id and k.state = 'posted';

insert into canteen.booked_charge (id, charge_id, sale_id, person_id, school_id, day, amount_kopecks, what, made_at)
select k.id, k.id, k.sale_id, k.person_id, e.school_id, e.day, k.amount, k.what, k.decided_at
from eaten e join charge k on k.id = e.charge_id and k.state = 'posted';

insert into canteen.budget_part (movement_id, sale_id, school_id, person_id, category_id, day, meal, amount_kopecks, month)
select p.movement_id, e.sale_id, p.school_id, e.person_id, p.category_id, p.day, p.meal, p.amount, p.month
from eaten e join budget_part p on p.movement_id = e.charge_id;

-- Home and letters count from these how long the money lasts, as Ledger does from its charges; neither looks back further than
-- 30 days. A notice that was changed in 1970 is news for no letter.
insert into notifier.notice (id, child_id, school_id, day, happened_at, kind, audience, topic, facts, version, changed_at)
select pg_temp.derived(e.sale_id, 'notice'), e.person_id, e.school_id, e.day, e.at, 'purchase', 'family', 'meals',
    jsonb_strip_nulls(jsonb_build_object(
        'purchaseKind', 'collective', 'meal', e.meal, 'place', '', 'amount', k.amount - k.budget - k.subsidised, 'budget', nullif(k.budget, 0),
        'items', jsonb_build_array(jsonb_build_object('name', e.title, 'quantity', 1, 'price', e.price, 'parts', e.parts)))),
    1, 'epoch'
from eaten e join charge k on k.id = e.charge_id and k.state = 'posted' where e.day > (now() at time zone :'zone')::date - 30;
commit;

set default_statistics_target = 10;
analyze ledger.charge, ledger.transfer, ledger.entry, ledger.budget_part, canteen.sale, canteen.attempt, canteen.budget_part, notifier.notice;
select count(*), count(*) filter (where budget_kopecks > 0) from canteen.sale
