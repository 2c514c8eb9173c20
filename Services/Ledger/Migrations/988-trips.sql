-- A pupil's place on a trip, as Notifier says it, and how much of it is paid.
create table trip_place (
    id              uuid primary key,
    person_id       uuid not null,
    school_id       uuid not null,
    title           text not null,
    from_on         date not null,
    until_on        date not null,
    owed            bigint not null constraint trip_place_owed_not_negative check (owed >= 0),
    leader_id       uuid not null,
    version         bigint not null,
    heard_at        timestamptz not null,
    is_settled      boolean not null default false, -- whether charges and refunds have followed `owed`
    -- The last `TripPaymentChanged`; none was published while its version is 0.
    payment_version bigint not null default 0,
    paid            bigint not null default 0,
    unpaid          bigint not null default 0,
    told_at         timestamptz
);
create index trip_place_of_person on trip_place (person_id);
create index trip_place_open on trip_place (id) where not is_settled or unpaid > 0;

-- What went back to a child's account of a trip's price; the id is that of the refund among the transfers.
create table trip_refund (
    id              uuid primary key,
    place_id        uuid not null references trip_place (id),
    amount          bigint not null constraint trip_refund_amount_positive check (amount > 0)
);
create trigger trip_refund_never_changes before update or delete or truncate on trip_refund
    for each statement execute function refuse_change();

-- The price of a place is a paid service of one child. It is in no catalogue.
alter table paid_service add column trip_place_id uuid references trip_place (id);
create index paid_service_of_catalogue on paid_service (school_id, title)
    where contract_id is null and trip_place_id is null;
