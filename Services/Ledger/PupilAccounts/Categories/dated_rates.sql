-- revision 1
-- A category's rates as a list of `MealRate`, each with its terms. The category's own grades, meals and budget hold for a rate that
-- came without terms.
create or replace function dated_rates(category meal_category) returns jsonb language plpgsql immutable parallel safe as $$
begin
    return (
        select coalesce(jsonb_agg(
            jsonb_build_object('terms', jsonb_build_object(
                'gradeFrom', category.grade_from, 'gradeTo', category.grade_to, 'meals', category.meals, 'budget', category.budget)) || rate
            order by rate ->> 'from'), '[]')
        from jsonb_array_elements(category.rates) rate);
end $$;

-- The terms of a day among such rates; null before the first rate.
create or replace function terms_on(rates jsonb, day date) returns jsonb language plpgsql stable parallel safe as $$
begin
    return (
        select rate -> 'terms' from jsonb_array_elements(rates) rate where (rate ->> 'from')::date <= day
        order by rate ->> 'from' desc limit 1);
end $$;
