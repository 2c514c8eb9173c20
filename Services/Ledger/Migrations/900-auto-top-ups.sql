-- A payer's consent to automatic top-ups of one account. Other terms are another row, so every consent stays as given.
create table auto_top_up (
    id              uuid primary key,               -- the key of idempotence for saving the card
    account_id      uuid not null references meals_account (id),
    person_id       uuid not null,
    by_id           uuid not null,                  -- the payer
    school_id       uuid not null,                  -- where it was agreed
    shop            text not null,                  -- a saved method is good in one shop only
    below           bigint not null constraint auto_top_up_below_positive check (below > 0),
    amount          bigint not null constraint auto_top_up_amount_positive check (amount > 0),
    fee             bigint not null constraint auto_top_up_fee_not_negative check (fee >= 0),
    cap             bigint not null,                -- for a month's debits with their fees
    terms           text not null,                  -- the sentences that he agreed to, one a line
    agreed_at       timestamptz not null,
    receipt_email   text,                           -- only where receipts are made, and only until the end
    state           text not null constraint auto_top_up_state_known check (state in (
                        'linking',      -- the bank has not saved the card or account yet
                        'active',
                        'paused',       -- the database went back in time; the payer must confirm
                        'ended')),
    by_sbp          boolean not null,
    method          text,                           -- the acquirer's name of what is saved; forgotten at the end
    card            text,                           -- its last four digits
    link_at         text,                           -- where the payer goes to save it
    refusals        integer not null default 0,     -- in a row
    not_before      timestamptz,                    -- no debit is announced earlier
    capped_in       date,                           -- the month whose cap was reached, and told
    lost_from       timestamptz,                    -- debits since then may be missing here
    check_at        timestamptz,                    -- when to see whether it still holds
    cause           text,
    ended_at        timestamptz,

    constraint auto_top_up_checked_until_end check (
        (state = 'ended') = (check_at is null) and (state = 'ended') = (ended_at is not null))
);
create unique index auto_top_up_once on auto_top_up (account_id, by_id, (state = 'linking')) where state <> 'ended';
create index auto_top_up_of_account on auto_top_up (account_id, agreed_at);
create index auto_top_up_of_person on auto_top_up (person_id);
create index auto_top_up_of_payer on auto_top_up (by_id);
create index auto_top_up_due on auto_top_up (check_at) where check_at is not null;
create index auto_top_up_lost on auto_top_up (account_id) where lost_from is not null;

-- One debit, from its warning on. Its id is the acquirer's key and the id of its card_payment, which is written only
-- when the acquirer has the payment: nothing that asks again for card payments can then repeat a debit.
create table auto_debit (
    id              uuid primary key,
    top_up_id       uuid not null references auto_top_up (id),
    account_id      uuid not null references meals_account (id),
    by_id           uuid not null,
    amount          bigint not null,
    fee             bigint not null,
    state           text not null constraint auto_debit_state_known check (state in (
                        'announced',    -- Notifier is asked to warn the payer
                        'warned',
                        'sent',         -- the acquirer was asked, once; it may have the payment or not
                        'made',         -- it is a card_payment, which has not ended
                        'paid',
                        'refused',      -- sent, and no money was taken
                        'dropped')),    -- never sent
    reason          text,
    announced_at    timestamptz not null,
    due_at          timestamptz not null,           -- as the warning says
    sent_at         timestamptz,
    month           date,                           -- of sent_at at the school: whose cap it counts against
    position        bigint,                         -- of the account once it was paid
    next_at         timestamptz,                    -- its next step; null at the end

    constraint auto_debit_followed_until_end check ((state in ('paid', 'refused', 'dropped')) = (next_at is null))
);
create unique index auto_debit_one_at_a_time on auto_debit (account_id) where state in ('announced', 'warned', 'sent');
create index auto_debit_of_account on auto_debit (account_id, announced_at);
create index auto_debit_due on auto_debit (next_at) where next_at is not null;
