-- Who receives the money that a school's families pay in. Without a row it is the school.
create table money_holder (
    id              uuid primary key,
    number          bigint generated always as identity,
    school_id       uuid not null,
    starts_on       date,                           -- null: from the beginning
    kind            text not null constraint money_holder_kind_known check (kind in ('school', 'supplier', 'agent')),
    agent           jsonb constraint money_holder_names_agent check ((agent is not null) = (kind = 'agent')),
    made_by         uuid not null,
    made_at         timestamptz not null,
    cancelled_by    uuid,
    cancelled_at    timestamptz
);
create index money_holder_of_school on money_holder (school_id);

-- Money for which one school answers from now on, while it lies with the other's holder. Below zero it goes the other way.
create table school_crossing (
    number          bigint generated always as identity primary key,
    from_school_id  uuid not null,
    to_school_id    uuid not null,
    account_id      uuid not null,
    kind            text not null,                  -- 'move', 'statement', or the kind of the movement
    amount          bigint not null,
    made_at         timestamptz not null
);
create index school_crossing_from on school_crossing (from_school_id);
create index school_crossing_to on school_crossing (to_school_id);
create index school_crossing_of_account on school_crossing (account_id);

-- An order by which one holder pays another. `school_id` is the debtor's school.
create table holder_order (
    id              uuid primary key,
    school_id       uuid not null,
    other_school_id uuid not null,
    debtor          jsonb not null,
    creditor        jsonb not null,
    number          integer not null,
    day             date not null,
    amount          bigint not null constraint holder_order_amount_positive check (amount > 0),
    payee           jsonb not null,
    made_by         uuid not null,
    made_at         timestamptz not null,
    marked_by       uuid,
    marked_at       timestamptz,                    -- null until it is marked as paid
    cancelled_by    uuid,
    cancelled_at    timestamptz
);
create index holder_order_of_school on holder_order (school_id, day);
create index holder_order_of_other_school on holder_order (other_school_id);

-- What subsidies paid for each day's meals; null where the month was closed before this was kept.
alter table closed_month add column subsidies jsonb;
