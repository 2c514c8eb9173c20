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
