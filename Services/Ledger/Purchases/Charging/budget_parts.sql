-- revision 2
-- What categories pay of a charge (SM-3, SM-5); `benefit` is the command's `MealBenefit`, and the child's account is locked.
--
-- A meal is paid once a day and by one category: one by grade that has paid nothing that day, else the one that can pay
-- most, of equals the first. A category pays at most its rate over all meals of the day. What was given back counts as
-- never paid. The examples in deploy/tills.md test this rule, the till's and `BudgetDay`.
create or replace function budget_parts(child_account uuid, meal_day date, benefit jsonb) returns budget_share[]
language plpgsql stable set enable_seqscan = off as $$
declare
    paid budget_share[] := array(
        select row(p.category_id, p.meal, sum(p.amount))::budget_share from budget_part p
        where p.account_id = child_account and p.day = meal_day group by p.category_id, p.meal having sum(p.amount) > 0);
    shares budget_share[] := '{}';
    portion jsonb;
    best budget_share;
begin
    for portion in select jsonb_array_elements(benefit -> 'portions') loop
        select c.category_id, portion ->> 'meal', c.amount into best
        from (
            select (cover ->> 'categoryID')::uuid as category_id, place,
                cover @> '{"isByGrade": true}' and not exists (
                    select from unnest(paid || shares) p where p.category_id = (cover ->> 'categoryID')::uuid) as is_first,
                least(
                    (portion ->> 'price')::bigint,
                    (cover ->> 'rate')::bigint - coalesce(
                        (select sum(p.amount) from unnest(paid || shares) p where p.category_id = (cover ->> 'categoryID')::uuid), 0)
                )::bigint as amount
            from jsonb_array_elements(portion -> 'covers') with ordinality as covers(cover, place)
        ) c
        where c.amount > 0 and not exists (select from unnest(paid || shares) p where p.meal = portion ->> 'meal')
        order by c.is_first desc, c.amount desc, c.place limit 1;
        if found then
            shares := shares || best;
        end if;
    end loop;
    return shares;
end $$;
