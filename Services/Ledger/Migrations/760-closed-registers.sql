-- An organisation's monthly register once its payer has closed it (CE-11). A later change is a row of `correction`.
create table closed_register (
    register_id     uuid not null,
    organisation_id uuid not null,
    month           date not null,
    total           bigint not null,                -- of its lines, and of the corrections that stand in it
    payer           text not null,                  -- both names as they were
    organisation    text not null,
    closed_by       uuid not null,
    closed_at       timestamptz not null,
    primary key (register_id, organisation_id, month)
);
create index closed_register_of_organisation on closed_register (organisation_id, month);

create table closed_register_line (
    contract_id     uuid not null,
    month           date not null,
    register_id     uuid not null,
    organisation_id uuid not null,
    programme       text not null,
    first_on        date not null,
    certificate     text not null,
    delivered       integer not null,
    amount          bigint not null,
    advance         bigint not null,
    primary key (contract_id, month),
    foreign key (register_id, organisation_id, month) references closed_register
);
create index closed_register_line_of_register on closed_register_line (register_id, organisation_id, month);

-- What went through the bank for a monthly register. A wrong row is cancelled by an opposite one.
create table register_payment (
    id              uuid primary key,
    register_id     uuid not null,
    organisation_id uuid not null,
    month           date not null,
    amount          bigint not null constraint register_payment_has_sum check (amount <> 0), -- below zero: returned
    is_advance      boolean not null,
    paid_on         date not null,
    number          integer not null,               -- of the payment order
    reverses        uuid unique references register_payment (id),
    reason          text not null,
    made_by         uuid not null,
    made_at         timestamptz not null
);
create index register_payment_of_register on register_payment (register_id, organisation_id, month);

-- The bank details that a payer of certificates keeps for its orders. The newest row of each party counts.
create table register_party (
    number          bigint generated always as identity primary key,
    register_id     uuid not null,
    organisation_id uuid,                           -- null for the payer's own
    name            text not null,
    inn             text not null,
    kpp             text not null,
    account         text not null,
    bank            text not null,
    city            text not null,
    bic             text not null,
    correspondent   text not null,
    kbk             text not null,
    oktmo           text not null,
    changed_by      uuid not null,
    changed_at      timestamptz not null
);
create index register_party_of_register on register_party (register_id, organisation_id);

create trigger closed_register_never_changes before update or delete or truncate on closed_register
    for each statement execute function refuse_change();
create trigger closed_register_line_never_changes before update or delete or truncate on closed_register_line
    for each statement execute function refuse_change();
create trigger register_payment_never_changes before update or delete or truncate on register_payment
    for each statement execute function refuse_change();
