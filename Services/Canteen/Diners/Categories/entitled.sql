-- revision 5
-- Who has which category on which days, both ends included (SM-3): by his grade or by a document, while he is in a class of the
-- category's school and grades. Nothing is stored for a grade, so a pupil who arrives, leaves or changes class follows by himself.
-- A new row begins where a rate changes the category's grades or meals. Only a category that `is_varied` pays for that search.
-- Coming stays count too. `EntitledAtMeals` applies the same rules to a day on which an order moved him.
-- Ask for pupils or for a school: all else is looked up from the pupil's stay, in the same way however many schools there are.
create or replace view entitled as
select stay.person_id, stay.school_id, stay.class_id, stay.grade, category.id as category_id, category.kind, held.id as entitlement_id,
    term.from_on, term.until_on, category.title as category_title, span.meals as category_meals
from stay_with_grade stay
cross join lateral (
    select id, kind, valid_until, title, meals, is_varied from meal_category
    where school_id = stay.school_id and not ended and (is_varied or stay.grade between grade_from and grade_to) offset 0
) category
cross join lateral (
    select null::uuid as id, null::date as valid_from, null::date as valid_until where category.kind = 'grade'
    union all
    select e.id, e.valid_from, e.valid_until from meal_entitlement e
    where category.kind <> 'grade' and e.person_id = stay.person_id and e.category_id = category.id and not e.ended
) held
cross join lateral (
    select category.meals, (select min(r.from_on) from meal_rate r where r.category_id = category.id) as from_on, null::date as until_on
    where not category.is_varied and (category.kind = 'grade' or held.id is not null)
    union all
    select meals, from_on, lead(from_on) over (order by from_on) - 1
    from (
        select from_on, meals, lag(meals) over (order by from_on) as before
        from (
            select from_on, case when stay.grade between grade_from and grade_to then meals end as meals
            from dated_rate where category_id = category.id
        ) own
    ) rate where category.is_varied and meals is distinct from before
    offset 0
) span
cross join lateral (
    select greatest(span.from_on, held.valid_from, stay.from_on) as from_on,
        least(date '9999-12-31', span.until_on, category.valid_until, held.valid_until, stay.until_on) as until_on
) term
where span.meals is not null and term.from_on <= term.until_on;
