-- Money can go back without our asking: `cabinet` is a refund made in the shop's own cabinet, `chargeback` one that
-- the payer's bank has forced, and `unpaid` a payment that brought no money. Such a row is written as `returned`.
-- Nobody of ours asks for a refund in the cabinet, so its `asked_by` is all zeros.
alter table card_refund add column origin text not null default 'ours'
    constraint card_refund_origin_known check (origin in ('ours', 'cabinet', 'chargeback', 'unpaid'));
-- A refund in the cabinet may be of the fee alone, or of money that never came onto an account.
alter table card_refund drop constraint card_refund_amount_positive;
alter table card_refund add constraint card_refund_amount_positive
    check (amount > 0 or amount = 0 and origin <> 'ours');
alter table card_refund drop constraint card_refund_returned_with_transfer;
alter table card_refund add constraint card_refund_returned_with_transfer
    check ((state = 'returned' and amount > 0) = (transfer_id is not null));
create index card_refund_ended on card_refund (ended_at) where state = 'returned';
create index card_payment_made on card_payment (made_at);

-- A payment whose refunds are to be read from the acquirer.
create table card_recheck (
    id              uuid primary key references card_payment (id),      -- the first row of a shared payment
    hints           integer not null default 1,     -- a hint that comes during a reading asks for another
    ask_at          timestamptz not null
);
create index card_recheck_due on card_recheck (ask_at);

-- The last comparison with each shop.
create table card_comparison (
    shop            text primary key,
    compared_at     timestamptz,                    -- when the last one that came to its end began
    tried_at        timestamptz,
    asked_at        timestamptz,                    -- an accountant wants one now
    failure         text                            -- why the last one broke off
);

-- What the acquirer has otherwise than we, for the accountant of one school.
create table card_difference (
    id              uuid primary key,               -- follows from school, shop, kind and thing
    school_id       uuid not null,
    shop            text not null,
    kind            text not null,
    thing           text not null,                  -- the acquirer's ID of the payment or refund, or ours of an offset
    payment_id      uuid references card_payment (id),
    account_id      uuid references meals_account (id),
    order_id        uuid,                           -- of a payment without a row: our name of it, as the acquirer has it
    amount          bigint not null,
    happened_at     timestamptz not null,
    ended_at        timestamptz,
    ended_by        uuid
);
create index card_difference_waits on card_difference (school_id, happened_at) where ended_at is null;
create index card_difference_of_thing on card_difference (shop, thing);
create index card_difference_of_payment on card_difference (payment_id);

-- A payment that had the receipt of an advance, until all of it has been used. It keeps the payer's address.
create table card_advance (
    payment_id      uuid primary key references card_payment (id),
    account_id      uuid not null references meals_account (id),
    person_id       uuid not null,
    payer_id        uuid not null,
    receipt         jsonb not null,
    due_at          timestamptz not null            -- when the next month begins at the school
);
create index card_advance_due on card_advance (due_at);
create index card_advance_of_account on card_advance (account_id);

-- The receipt that offsets an advance by what was given for it up to the end of a month.
create table card_offset (
    id              uuid primary key,
    payment_id      uuid not null references card_payment (id),
    person_id       uuid not null,
    payer_id        uuid not null,
    month           date not null,
    amount          bigint not null constraint card_offset_amount_positive check (amount > 0),
    receipt         jsonb,                          -- taken away once it is made
    state           text not null default 'asked'
                        constraint card_offset_state_known check (state in ('asked', 'made', 'failed')),
    attempt         integer not null default 1,     -- each has a key of idempotence of its own
    acquirer_id     text,
    asked_at        timestamptz not null,           -- when this attempt began
    ask_at          timestamptz,
    constraint card_offset_asked_until_end check ((state = 'asked') = (ask_at is not null)),
    constraint card_offset_once_a_month unique (payment_id, month)
);
create index card_offset_due on card_offset (ask_at) where ask_at is not null;
create index card_offset_with_address on card_offset (asked_at) where receipt is not null;
create index card_offset_of_acquirer on card_offset (acquirer_id) where acquirer_id is not null;
