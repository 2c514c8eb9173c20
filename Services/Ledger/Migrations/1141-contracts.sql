-- A contract with a supplier of meals holds from its first day until the next one begins. Its party, number and VAT are its rows of
-- supply_party. A school's first contract has the school's id and no first day.
create table supply_contract (
    id              uuid primary key,
    school_id       uuid not null,
    starts_on       date,
    ends_on         date,                           -- as the paper says
    former_inn      text,                           -- its rows of supply_party that name no contract have this INN
    is_cancelled    boolean not null default false
);
create index supply_contract_of_school on supply_contract (school_id);
alter table supply_party add column contract_id uuid;

-- Each run of months that name one supplier becomes a contract. A closed month names the supplier of its closing, and the open ones
-- name the last that was entered.
insert into supply_contract (id, school_id, starts_on, former_inn)
select case when before is null then school_id else gen_random_uuid() end, school_id, case when before is not null then month end, inn
from (
    select m.school_id, m.month, named.inn, lag(named.inn) over (partition by m.school_id order by m.month) as before
    from (
        select school_id, month, closed_at from closed_month
        union all
        select b.school_id, (select (max(month) + interval '1 month')::date from closed_month where school_id = b.school_id), 'infinity'
        from school_books b
    ) m
    cross join lateral (
        select inn from supply_party where school_id = m.school_id and side = 'supplier'
        order by changed_at > m.closed_at, number desc limit 1
    ) named
) months
where before is distinct from inn;

-- An order keeps its two sides as they were when it was recorded. A return is an overpayment that the supplier has sent back.
alter table supplier_payment
    add column contract_id uuid, add column payer jsonb, add column payee jsonb,
    add column is_return boolean not null default false,
    drop constraint supplier_payment_way_known,
    add constraint supplier_payment_way_known check (
        (source, target, (reverses is null) <> is_return) in (('bank', 'supplier', true), ('supplier', 'bank', false))),
    drop constraint supplier_payment_fund_known,
    add constraint supplier_payment_fund_known check (fund in ('federal', 'regional', 'municipal', 'accounts', 'agent'));
-- A payment can be reversed after a part of it has come back.
alter table supplier_paid drop constraint supplier_paid_not_negative;
alter table payout_order add column payer jsonb;
alter table provider_order add column payer jsonb;

-- A payment belongs to the contract of its act, and an advance to that of the supplier whom its order named.
alter table supplier_payment disable trigger supplier_payment_never_changes;
update supplier_payment p set contract_id = coalesce((
    select c.id from supply_contract c where c.school_id = o.school_id
    order by (o.month is null and c.former_inn = (
            select inn from supply_party where school_id = o.school_id and side = 'supplier' and changed_at <= o.made_at
            order by number desc limit 1)) is true desc,
        coalesce(c.starts_on <= coalesce(o.month, o.paid_on), true) desc, c.starts_on desc nulls last
    limit 1), o.school_id)
from supplier_payment o where o.id = coalesce(p.reverses, p.id);
alter table supplier_payment enable trigger supplier_payment_never_changes;
