-- revision 1
-- What of a stored charge counts against the daily limit, as its refunds and corrections have left it (AC-07).
create or replace function charge_still_counted(asked uuid) returns bigint language plpgsql stable parallel safe as $$
begin
    return (
        select charge_counted(
            k.amount - k.refunded, k.portions,
            (select jsonb_agg(jsonb_build_object('meal', p.meal, 'amount', p.amount)) from budget_part p where p.charge_id = k.id),
            case when k.refunded > 0 then (
                select jsonb_agg(named) from refund_request r cross join jsonb_array_elements(r.lines) named
                where r.account_id = k.account_id and r.charge_id = k.id and r.state = 'confirmed') end)
        from charge k where k.id = asked);
end $$;
