-- revision 3
-- A request for a refund (AC-12) or for money to be paid out (BY-04) ends once, and what was asked stays as it was asked.
-- Only a request that has lapsed can still be recorded as paid, because the bank may have had its order, and so can one whose
-- payment a restore took away.
create or replace function keep_request_ended() returns trigger language plpgsql as $$
begin
    if (old.state = 'asked' and new.state <> 'asked'
            or old.state = 'withdrawn' and new.state = 'paid' and to_jsonb(old) @> '{"has_lapsed": true}'
            or old.state <> 'paid' and new.state = 'paid'
                and exists (select from lost_payment l where l.id = old.id and l.kind = 'payout'))
        and (new.id, new.account_id, new.amount, new.asked_by, new.asked_at)
            is not distinct from (old.id, old.account_id, old.amount, old.asked_by, old.asked_at)
    then
        return new;
    end if;
    raise exception '% % has ended as %', tg_table_name, old.id, old.state using errcode = 'restrict_violation';
end $$;
