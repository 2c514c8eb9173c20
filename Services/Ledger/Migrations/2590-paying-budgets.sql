-- A budget part stores the one budget that pays it. A stored part gets the budget that its month's report names.
alter table budget_part
    add column paying_budget text not null default 'municipal'
        constraint budget_part_budget_known check (paying_budget in ('federal', 'regional', 'municipal')),
    add column rated_budget text,
    add column percentages integer[] not null default '{}';
alter table budget_part alter column paying_budget drop default, alter column percentages drop default;
comment on column budget_part.paying_budget is 'The one budget that pays the caterer this part, or gets it back.';
comment on column budget_part.rated_budget is
    'The budget that the category named when the part got another one from its closed month. That difference is not recounted.';
comment on column budget_part.percentages is
    'The hundredths of a percent by which reports divide the part among the federal, regional and municipal budgets; empty for none.';

alter table budget_part disable trigger budget_part_never_changed;
with reported as materialized (
    select used.*, coalesce(kept.budget, c.budget, 'municipal') as budget, c.budget as rated
    from (select distinct school_id, month, category_id from budget_part) used
    left join meal_category c on c.id = used.category_id
    left join lateral (
        select wording from closed_month where school_id = used.school_id and month >= used.month order by month limit 1
    ) closed on true
    left join lateral (
        select budget from jsonb_to_recordset(closed.wording -> 'categories') named (id uuid, budget text) where id = used.category_id
    ) kept on true
)
update budget_part p set paying_budget = r.budget, rated_budget = nullif(r.rated, r.budget)
from reported r
where r.school_id = p.school_id and r.month = p.month and r.category_id = p.category_id
    and (r.budget <> 'municipal' or r.rated <> r.budget);
alter table budget_part enable trigger budget_part_never_changed;

-- A correction may take a meal from one budget and give it to another, or give it other percentages.
alter table budget_part drop constraint budget_part_pkey, add primary key (movement_id, meal, category_id, paying_budget, percentages);

alter table closed_month add column budgets jsonb;
comment on column closed_month.budgets is
    'What each budget paid for each day''s meals; null if a version without these sums has closed the month.';
alter table closed_month disable trigger closed_month_never_changes;
update closed_month c set budgets = (
    select coalesce(jsonb_agg(paid), '[]') from (
        select day, paying_budget, sum(amount) as amount from budget_part where school_id = c.school_id and month = c.month group by 1, 2
    ) paid);
alter table closed_month enable trigger closed_month_never_changes;
