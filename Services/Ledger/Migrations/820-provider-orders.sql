-- A school's payment order to a provider of paid services, or to an organisation for the parents' parts of contracts.
-- What is left to pay is what the books owe him, less the orders that are not cancelled.
create table provider_order (
    id              uuid primary key,
    school_id       uuid not null,
    provider_id     uuid not null,                  -- his account in the books
    number          integer not null,
    day             date not null,
    amount          bigint not null constraint provider_order_amount_positive check (amount > 0),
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
    made_by         uuid not null,
    made_at         timestamptz not null,
    marked_by       uuid,
    marked_at       timestamptz,                    -- null until it is marked as paid
    cancelled_by    uuid,
    cancelled_at    timestamptz
);
create index provider_order_of_school on provider_order (school_id, day);
create index provider_order_of_provider on provider_order (provider_id);
