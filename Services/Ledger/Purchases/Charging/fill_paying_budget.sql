-- revision 1
-- A part that names no budget goes to the budget that has paid its meal in the same charge. A first part goes to the budget of its
-- category on the meal's day. While the category is not known that is the municipal one, and the category's arrival brings a recount.
create or replace function fill_paying_budget() returns trigger language plpgsql set enable_seqscan = off as $$
begin
    new.paying_budget := coalesce(
        (select p.paying_budget from budget_part p
            where p.charge_id = new.charge_id and p.category_id = new.category_id and p.meal = new.meal
            group by p.paying_budget having sum(p.amount) > 0 order by sum(p.amount) desc, p.paying_budget limit 1),
        (select coalesce(terms_on(dated_rates(c), new.day) ->> 'budget', c.budget) from meal_category c where c.id = new.category_id),
        'municipal');
    return new;
end $$;
create or replace trigger budget_part_gets_budget before insert on budget_part
    for each row when (new.paying_budget is null) execute function fill_paying_budget();
