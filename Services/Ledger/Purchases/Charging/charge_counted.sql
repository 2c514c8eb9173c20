-- revision 1
-- What of a personal purchase counts against the daily limit (AC-07): all but the budget's part and the ordered portions.
--
-- `rest` is its amount less all refunds. `budget` lists the budget's parts, and `refunded` the lines that refunds have named.
create or replace function charge_counted(rest bigint, portions jsonb, budget jsonb, refunded jsonb)
returns bigint language plpgsql immutable parallel safe as $$
declare
    own bigint := rest;
    ordered bigint := 0;
    price bigint;
begin
    if budget is not null then
        own := rest - (select coalesce(sum(p.amount), 0) from jsonb_to_recordset(budget) as p (amount bigint));
    end if;
    for place in 0 .. coalesce(jsonb_array_length(portions), 0) - 1 loop
        continue when portions -> place -> 'isOrdered' is distinct from 'true';
        price := (portions -> place ->> 'price')::bigint;
        if refunded is not null then
            price := least(price, price * (portions -> place ->> 'quantity')::bigint - (
                select coalesce(sum(r.amount), 0) from jsonb_to_recordset(refunded) as r (line integer, amount bigint)
                where r.line = place));
        end if;
        if budget is not null then
            price := price - (
                select coalesce(sum(p.amount), 0) from jsonb_to_recordset(budget) as p (meal text, amount bigint)
                where p.meal = portions -> place ->> 'meal');
        end if;
        ordered := ordered + greatest(price, 0);
    end loop;
    return own - least(ordered, greatest(own, 0));
end $$;
