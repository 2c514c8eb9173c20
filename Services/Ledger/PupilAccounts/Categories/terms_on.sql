-- revision 1
-- The terms of a day among a category's rates; null before the first rate.
create or replace function terms_on(rates jsonb, day date) returns jsonb language plpgsql stable parallel safe as $$
begin
    return (
        select rate -> 'terms' from jsonb_array_elements(rates) rate where (rate ->> 'from')::date <= day
        order by rate ->> 'from' desc limit 1);
end $$;
