-- The transfers that a supplier of meals was booked, by their time, for meal_line. A transfer knows its time, and only its entries lead to
-- the supplier, so no index of the books has both.
create table meal_transfer (
    supplier_id uuid not null,
    made_at     timestamptz not null,
    transfer_id uuid not null,
    primary key (supplier_id, made_at, transfer_id)
);

-- The trigger comes before the rows: it locks out writers until the table is filled. note_meal_transfer.sql is its living text.
create or replace function note_meal_transfer() returns trigger language plpgsql set search_path from current as $$
begin
    insert into meal_transfer (supplier_id, made_at, transfer_id)
    select e.account_id, new.made_at, new.id
    from entry e cross join lateral (select kind from account where id = e.account_id offset 0) a
    where e.transfer_id = new.id and e.position is null and a.kind = 'supplier';
    return null;
end $$;
create or replace trigger transfer_noted_for_meals after insert on transfer
    for each row when (new.kind in ('charge', 'reversal', 'refund')) execute function note_meal_transfer();

insert into meal_transfer (supplier_id, made_at, transfer_id)
select a.id, t.made_at, t.id
from account a
join entry e on e.account_id = a.id and e.position is null
join transfer t on t.id = e.transfer_id
where a.kind = 'supplier' and t.kind in ('charge', 'reversal', 'refund')
order by 1, 2, 3;

analyze meal_transfer;
