-- Money that leaves for a family's own bank account: compensation at home, and a balance that was asked back.

-- A child's sum on a closed month's list of compensation, as Canteen tells it, and its payment.
create table compensation (
    id              uuid primary key,
    school_id       uuid not null,
    person_id       uuid not null,
    month           date not null,
    amount          bigint not null,
    version         bigint not null,
    paid            bigint,                         -- null until it is marked as paid
    paper           text,                           -- number of the order by which it was paid
    marked_by       uuid,                           -- who last set the mark or took it off
    marked_at       timestamptz,
    unique (school_id, person_id, month),
    constraint compensation_paid_with_paper check ((paid is null) = (paper is null))
);
create index compensation_of_person on compensation (person_id);

-- The payment order of a compensation or of a cash-out, under its id.
create table payout_order (
    id              uuid primary key,
    school_id       uuid not null,
    person_id       uuid not null,                  -- the child
    number          integer not null,
    day             date not null,
    amount          bigint not null constraint payout_order_amount_positive check (amount > 0),
    name            text not null,
    inn             text not null,
    account         text not null,
    bank            text not null,
    city            text not null,
    bic             text not null,
    correspondent   text not null,
    made_by         uuid not null,
    made_at         timestamptz not null
);
create index payout_order_of_school on payout_order (school_id, day);
create index payout_order_of_person on payout_order (person_id);
