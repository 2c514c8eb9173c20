-- revision 3
-- All returns of a top-up together are never more than it was, and go the way it came. The row of the account is locked by
-- whoever posts, so two returns see each other. A chargeback that was undone does not count, and what lies on other accounts cannot
-- be returned from this one.
create or replace function check_return() returns trigger language plpgsql as $$
begin
    if not exists (
        select from transfer t
        where t.id = new.returns and t.kind = 'topUp' and t.account_id = new.account_id and t.method = new.method
            and (select sum(r.amount) from transfer r
                where r.returns = t.id and not exists (select from chargeback_reversal u where u.return_id = r.id))
                <= t.amount + (
                    select coalesce(sum(x.amount), 0) from top_up_part x where x.top_up_id = t.id and x.account_id = t.account_id))
    then
        raise exception 'transfer % returns more than came', new.id
            using errcode = 'check_violation', constraint = 'transfer_returns_within';
    end if;
    return null;
end $$;
