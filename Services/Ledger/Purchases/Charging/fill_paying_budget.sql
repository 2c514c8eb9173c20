-- revision 2
-- A part that names no budget or no percentages gets those under which its meal stands in the same charge. A first part gets those of
-- its category on the meal's day. While the category is not known the municipal budget pays, and the category's arrival brings a recount.
create or replace function fill_paying_budget() returns trigger language plpgsql set enable_seqscan = off as $$
declare
    payer text;
    shares integer[];
    terms jsonb;
begin
    if new.movement_id <> new.charge_id then
        select p.paying_budget, p.percentages into payer, shares from budget_part p
        where p.charge_id = new.charge_id and p.category_id = new.category_id and p.meal = new.meal
        group by 1, 2 having sum(p.amount) > 0 order by sum(p.amount) desc, 1, 2 limit 1;
    end if;
    if payer is null then
        select terms_on(c.rates, new.day), c.budget into terms, payer from meal_category c where c.id = new.category_id;
        payer := coalesce(terms ->> 'budget', payer, 'municipal');
        shares := array_remove(
            array[terms #>> '{percentages,federal}', terms #>> '{percentages,regional}', terms #>> '{percentages,municipal}'], null);
    end if;
    new.paying_budget := coalesce(new.paying_budget, payer);
    new.percentages := coalesce(new.percentages, shares);
    return new;
end $$;
create or replace trigger budget_part_gets_budget before insert on budget_part
    for each row when (new.paying_budget is null or new.percentages is null) execute function fill_paying_budget();
