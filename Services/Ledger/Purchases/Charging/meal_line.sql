-- revision 4
-- What suppliers of meals were booked: a line for each charge, and one below zero for each reversal and refund, with its accounting month
-- and who paid it. Ask for one supplier, and for `made_at` from the month's beginning: no line is made before its month.
-- A correction is a line of no amount, in which one payer's part passes to another.
create or replace view meal_line as
select k.payee_id as supplier_id, k.id as movement_id, k.id as charge_id, 'charge' as kind, k.account_id, k.person_id, k.purchase, k.what,
    k.portions, k.decided_at as made_at, coalesce(k.meal_on, k.business_on) as day,
    coalesce(k.month, date_trunc('month', k.business_on::timestamp)::date) as month,
    k.amount, 0::bigint as budget, 0::bigint as subsidised, k.amount as own
from charge k where k.payee_id is not null
union all
select m.supplier_id, t.id, k.id, t.kind, k.account_id, k.person_id, k.purchase, k.what, k.portions, m.made_at,
    coalesce(k.meal_on, k.business_on), coalesce(t.month, date_trunc('month', t.business_on::timestamp)::date),
    paid.amount, paid.budget, paid.amount - paid.budget - paid.own, paid.own
from (
    select e.account_id as supplier_id, e.made_at, e.transfer_id
    from account s join organisation_entry e on e.account_id = s.id
    where s.kind = 'supplier' and e.kind in ('charge', 'reversal', 'refund')
) m
cross join lateral (select * from transfer where id = m.transfer_id offset 0) t
cross join lateral (select * from charge c where c.id = coalesce(t.reverses, t.refunds, t.id) offset 0) k
cross join lateral (
    select sum(l.amount) filter (where l.account_id = m.supplier_id)::bigint as amount,
        coalesce(-sum(l.amount) filter (where l.position is null and l.account_id <> m.supplier_id), 0)::bigint as budget,
        coalesce(-sum(l.amount) filter (where l.account_id = k.account_id), 0)::bigint as own
    from entry l where l.transfer_id = t.id
) paid
union all
select s.id, c.id, k.id, 'correction', k.account_id, k.person_id, k.purchase, k.what, k.portions, c.made_at, c.day, c.month,
    0, moved.budget, c.amount - moved.budget, -c.amount
from account s
join correction c on c.school_id = s.school_id and c.subject = 'meal'
cross join lateral (select * from charge where id = c.about_id offset 0) k
cross join lateral (select coalesce(sum(p.amount), 0)::bigint as budget from budget_part p where p.movement_id = c.id) moved
where s.kind = 'supplier';
