-- revision 3
-- Who has which category on which days, both ends included (SM-3): by his grade or by a document, while he is in a class of the
-- category's school and grades. Nothing is stored for a grade, so a pupil who arrives, leaves or changes class follows by himself.
-- From the day of a scheduled change of year on, his class is the coming one.
-- Ask for pupils or for a school: all else is looked up from the pupil's stay, in the same way however many schools there are.
create or replace view entitled as
select stay.person_id, stay.school_id, stay.class_id, class.grade, category.id as category_id, category.kind, held.id as entitlement_id,
    term.from_on, term.until_on, category.title as category_title, category.meals as category_meals
from (
    select p.id as person_id, p.school_id, part.class_id, part.from_at, part.until_at
    from directory_pupil p
    left join lateral (
        select (y.day + time '12:00') at time zone 'Europe/Moscow' as from_at, y.pupil_class_ids[place] as class_id
        from directory_coming_year y cross join array_position(y.pupil_ids, p.id) as place
        where y.school_id = p.school_id and y.day is not null and place is not null
            and y.pupil_class_ids[place] is distinct from p.class_id
        limit 1
    ) coming on true
    cross join lateral (
        values (p.class_id, p.placed_at, coming.from_at), (coming.class_id, coming.from_at, null)
    ) part (class_id, from_at, until_at)
    where not p.ended and part.class_id is not null
    union all
    select person_id, school_id, class_id, from_at, until_at from directory_past_class
) stay
cross join lateral (select grade from directory_class where id = stay.class_id offset 0) class
cross join lateral (select time_zone from directory_school where id = stay.school_id offset 0) school
cross join lateral (
    select id, kind, valid_until, title, meals from meal_category
    where school_id = stay.school_id and not ended and class.grade between grade_from and grade_to offset 0
) category
cross join lateral (
    select null::uuid as id, null::date as valid_from, null::date as valid_until where category.kind = 'grade'
    union all
    select e.id, e.valid_from, e.valid_until from meal_entitlement e
    where category.kind <> 'grade' and e.person_id = stay.person_id and e.category_id = category.id and not e.ended
) held
cross join lateral (
    select
        greatest(
            (select min(r.from_on) from meal_rate r where r.category_id = category.id), held.valid_from,
            (stay.from_at at time zone school.time_zone)::date) as from_on,
        least(date '9999-12-31', category.valid_until, held.valid_until, (stay.until_at at time zone school.time_zone)::date - 1) as until_on
) term
where term.from_on <= term.until_on;
