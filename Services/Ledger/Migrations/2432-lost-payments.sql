alter table card_difference add column shares jsonb;
comment on column card_difference.shares is 'Of a payment that is on no account: each account''s sum and fee, as its metadata give them.';

create table lost_payment (
    id uuid primary key,
    school_id uuid not null,
    account_id uuid not null,
    account_number text not null,
    roster_number text,
    class_name text,
    kind text not null,
    method text,
    amount bigint not null,
    what text not null,
    receipt text,
    acquirer_id text,
    made_at timestamptz not null,
    checked_at timestamptz,
    checked_by uuid,
    constraint lost_payment_kind_known check (kind in ('topUp', 'return', 'payout', 'refund', 'opening', 'move'))
);
create index lost_payment_of_school on lost_payment (school_id, made_at);
create index lost_payment_of_account on lost_payment (account_id);
comment on table lost_payment is
    'One row is a payment, refund or opening balance that a restore took away, which the accountant ticks off.';
comment on column lost_payment.id is 'The id of the lost transfer.';
comment on column lost_payment.account_id is 'The restored data may lack this account.';
comment on column lost_payment.roster_number is 'The pupil''s number in the roster, if the restored data lack his account.';
comment on column lost_payment.class_name is 'The pupil''s class, if the restored data lack his account.';
comment on column lost_payment.method is 'How the payment came. Of a payout: ''cashDesk'', or null if a bank paid it.';
comment on column lost_payment.amount is 'What the account gained; below zero for what it lost.';
comment on column lost_payment.acquirer_id is
    'The acquirer''s ID of the payment, if the comparison with the acquirer finds this money again.';
