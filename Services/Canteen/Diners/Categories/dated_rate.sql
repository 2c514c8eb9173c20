-- revision 1
-- Each rate of a school's category with its terms (`MealTerms`). The category's own grades, meals and budget hold for a rate that is
-- stored without terms.
create or replace view dated_rate as
select r.category_id, r.from_on, r.amount_kopecks, own.terms, (own.terms ->> 'gradeFrom')::integer as grade_from,
    (own.terms ->> 'gradeTo')::integer as grade_to, array(select jsonb_array_elements_text(own.terms -> 'meals')) as meals,
    own.terms ->> 'budget' as budget
from meal_rate r
cross join lateral (
    select coalesce(r.terms, (
        select jsonb_build_object('gradeFrom', c.grade_from, 'gradeTo', c.grade_to, 'meals', c.meals, 'budget', c.budget)
        from meal_category c where c.id = r.category_id)) as terms
    offset 0
) own;
