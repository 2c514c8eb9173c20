-- The money of certificates (CE-4 to CE-13). It has books of its own beside those of meals: it never lies on a child's account, so it
-- stands in no statement and no settlement, and no sale reads or locks these tables.

-- What a register has set aside and paid in a year: the balances that its cap is compared with.
create table funding_budget (
    register_id     uuid not null,
    year            integer not null,
    reserved        bigint not null default 0,
    paid            bigint not null default 0,
    primary key (register_id, year),
    constraint funding_budget_not_negative check (reserved >= 0 and paid >= 0)
);

-- A contract that has asked for money, with Ledger's decision.
create table funding (
    contract_id     uuid primary key,
    person_id       uuid not null,
    organisation_id uuid not null,
    programme       text not null,
    heard_version   bigint not null,                -- of the request, with its owner's epoch
    request_version bigint not null,                -- the same as Journal counts it
    heard_at        timestamptz not null,
    version         bigint not null,
    state           text not null constraint funding_state_known check (state in ('reserved', 'needsConsent', 'refused', 'ended')),
    refusal         text,
    register_id     uuid,                           -- whose budget pays; null until the money is reserved
    year            integer not null,
    first_on        date not null,
    last_on         date not null,
    ends_on         date,                           -- of a termination; the day before the first for a withdrawal
    is_inherited    boolean not null,
    price           bigint not null,
    normative_cost  bigint not null,
    certificate_part bigint not null,
    parents_part    bigint not null,
    next_on         date,                           -- when the round has to look at it
    constraint funding_refused_with_reason check ((state = 'refused') = (refusal is not null)),
    constraint funding_parts_within_price check (
        certificate_part >= 0 and parents_part >= 0 and certificate_part + parents_part <= price and certificate_part <= normative_cost)
) with (fillfactor = 85);
create index funding_of_child on funding (person_id, year);
create index funding_due on funding (next_on) where next_on is not null;

-- A month of a reserved contract (CE-8). `reserved` and `paid` are the balances of its two accounts.
create table funding_month (
    contract_id     uuid not null references funding (contract_id),
    month           date not null,                  -- the first day of the calendar month
    register_id     uuid not null,
    organisation_id uuid not null,
    first_on        date not null,
    last_on         date not null,
    certificate     bigint not null,                -- both parts as they were reserved
    parents         bigint not null,
    delivered       integer not null default 100 constraint funding_month_share_known check (delivered between 0 and 100),
    is_paid         boolean not null default false,
    reserved        bigint not null default 0,
    paid            bigint not null default 0,
    primary key (contract_id, month),
    constraint funding_month_within_part check (reserved >= 0 and paid >= 0 and reserved + paid <= certificate and parents >= 0)
) with (fillfactor = 85);
create index funding_month_of_register on funding_month (register_id, month);
create index funding_month_of_organisation on funding_month (organisation_id, month);

-- The books. One row is both entries: its amount leaves one account and reaches another, so the two cannot differ. The accounts are the
-- register's budget of the year, the month's reserve, and what the organisation has earned for the month.
create table funding_movement (
    number          bigint generated always as identity,
    contract_id     uuid not null,
    month           date not null,
    source          text not null,
    target          text not null,
    amount          bigint not null constraint funding_movement_amount_positive check (amount > 0),
    business_on     date not null,                  -- by the register's clock
    made_at         timestamptz not null,
    primary key (contract_id, month, number),
    foreign key (contract_id, month) references funding_month (contract_id, month),
    constraint funding_movement_way_known check ((source, target) in (
        ('budget', 'reserve'), ('reserve', 'organisation'), ('reserve', 'budget'), ('organisation', 'budget')))
);
-- A month is reserved once and paid once.
create unique index funding_movement_once on funding_movement (contract_id, month, target) where target <> 'budget';

-- What went back to a child's account of the parents' part; the id is that of the refund among the transfers.
create table funding_refund (
    id              uuid primary key,
    contract_id     uuid not null references funding (contract_id),
    amount          bigint not null constraint funding_refund_amount_positive check (amount > 0)
);

create trigger funding_movement_never_changes before update or delete or truncate on funding_movement
    for each statement execute function refuse_change();
create trigger funding_refund_never_changes before update or delete or truncate on funding_refund
    for each statement execute function refuse_change();

-- The parents' part of a contract is a paid service of one child. It is in no catalogue.
alter table paid_service add column contract_id uuid references funding (contract_id);
drop index paid_service_of_school;
create index paid_service_of_school on paid_service (school_id, title) where contract_id is null;
