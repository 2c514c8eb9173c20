-- revision 1
-- Fills meal_transfer, whoever posts the movement: also a copy of the service that knows no such table. A transfer comes in one statement
-- with its entries, so they are there when the trigger runs.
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
