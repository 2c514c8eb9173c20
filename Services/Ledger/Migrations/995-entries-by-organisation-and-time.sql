-- The entries of organisations' accounts with their transfer's time and kind, so that a day or a month is added up from one index.
create table organisation_entry (
    account_id  uuid not null,
    made_at     timestamptz not null,
    transfer_id uuid not null,
    amount      bigint not null,
    kind        text not null,
    purchase    text,
    primary key (account_id, made_at, transfer_id) include (amount, kind, purchase)
);

-- The trigger comes before the rows: it locks out writers until the table is filled. It goes on filling meal_transfer until the living
-- texts of note_meal_transfer.sql and meal_line.sql follow; after them nobody writes or reads that table.
create or replace trigger transfer_noted_for_meals after insert on transfer
    for each row execute function note_meal_transfer();
create or replace function note_meal_transfer() returns trigger language plpgsql set search_path from current as $$
begin
    insert into organisation_entry (account_id, made_at, transfer_id, amount, kind, purchase)
    select e.account_id, new.made_at, new.id, e.amount, new.kind, new.purchase
    from entry e where e.transfer_id = new.id and e.position is null;
    insert into meal_transfer (supplier_id, made_at, transfer_id)
    select e.account_id, new.made_at, new.id
    from entry e cross join lateral (select kind from account where id = e.account_id offset 0) a
    where e.transfer_id = new.id and e.position is null and a.kind = 'supplier' and new.kind in ('charge', 'reversal', 'refund');
    return null;
end $$;

insert into organisation_entry (account_id, made_at, transfer_id, amount, kind, purchase)
select e.account_id, t.made_at, t.id, e.amount, t.kind, t.purchase
from entry e join transfer t on t.id = e.transfer_id
where e.position is null
order by 1, 2, 3;

analyze organisation_entry;
