-- An automatic top-up replaces only what was spent. Money that leaves in another way pauses it, and a chargeback ends it.
alter table auto_top_up
    add column intervention text,                               -- why it is paused or has ended
    add column is_pause_untold boolean not null default false,  -- the payer has yet to hear of the pause
    add column ended_by uuid;                                   -- the accountant who stopped it
create index auto_top_up_of_school on auto_top_up (school_id, agreed_at);

-- A stored consent waits for its payer if he has disputed a payment since, or if money has left that no debit has replaced yet.
update auto_top_up a set state = 'paused', intervention = found.intervention, is_pause_untold = true, check_at = a.agreed_at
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
    where a.state = 'active' and gone.at > a.agreed_at and (gone.intervention = 'chargeback' or not exists (
        select from auto_debit d where d.account_id = a.account_id and d.state = 'paid' and d.sent_at > gone.at))
    order by a.id, gone.at desc
) found
where found.id = a.id;

update auto_debit d set state = 'dropped', reason = a.intervention, next_at = null
from auto_top_up a where a.id = d.top_up_id and a.is_pause_untold and d.state in ('announced', 'warned');
