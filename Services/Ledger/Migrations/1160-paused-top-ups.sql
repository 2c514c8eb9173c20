-- An automatic top-up replaces only what was spent. Money that leaves in another way pauses it, and a chargeback ends it.
alter table auto_top_up
    add column intervention text,                               -- why it is paused or has ended
    add column is_untold boolean not null default false,        -- the payer has yet to hear of that
    add column ended_by uuid;                                   -- the accountant who stopped it
create index card_refund_of_account on card_refund (account_id);
create index auto_top_up_untold on auto_top_up (account_id) where is_untold;

update auto_top_up a
set state = 'ended', intervention = 'chargeback', is_untold = true, ended_at = now(), check_at = null, receipt_email = null,
    method = case when a.lost_from is not null then a.method end
where a.state in ('active', 'paused') and exists (
    select from card_refund r join card_payment p on p.id = r.payment_id
    where r.account_id = a.account_id and r.origin = 'chargeback' and p.by_id = a.by_id and r.asked_at > a.agreed_at);

-- A stored consent waits for its payer if money has left that no debit has replaced yet.
update auto_top_up a set state = 'paused', intervention = found.intervention, is_untold = true, check_at = a.agreed_at
from (
    select distinct on (a.id) a.id, gone.intervention
    from auto_top_up a
    cross join lateral (
        select case r.origin when 'chargeback' then 'chargeback' else 'cardRefund' end as intervention, r.asked_at as at
        from card_refund r where r.account_id = a.account_id and r.state <> 'refused' and r.amount > 0
        union all
        select 'cashOut', c.asked_at from cash_out c where c.account_id = a.account_id and c.state in ('asked', 'paid')
        union all
        select case t.kind when 'return' then 'topUpCancelled' else t.kind end, t.made_at
        from entry e join transfer t on t.id = e.transfer_id
        where e.account_id = a.account_id and e.position is not null and e.amount < 0
            and (t.kind = 'familyTransfer' or t.kind = 'return' and t.method <> 'bankCard')
    ) gone
    where a.state = 'active' and gone.at > a.agreed_at and not exists (
        select from auto_debit d where d.account_id = a.account_id and d.state = 'paid' and d.sent_at > gone.at)
    order by a.id, gone.at desc
) found
where found.id = a.id;

update auto_debit d set state = 'dropped', reason = a.intervention, next_at = null
from auto_top_up a where a.id = d.top_up_id and a.is_untold and d.state in ('announced', 'warned');
