-- A trip or an event to which parents consent (PO-1). Its deadline and its cancellation are its question's.
create table trip (
    announcement_id uuid primary key references announcement on delete cascade,
    destination text not null,
    from_on date not null,
    until_on date not null,
    leaves_at time not null,
    returns_at time not null,
    -- The first day and its hour, by the school's clock.
    begins_at timestamptz not null,
    price_kopecks bigint not null check (price_kopecks >= 0),
    cancels_meals boolean not null,
    asks_contact boolean not null,
    notes text not null,
    consent text not null,
    -- Grows when a date, the place or the price changes. Only answers to the present terms count.
    terms integer not null
);
create index trip_by_end on trip (until_on);

-- Every answer that was given, in their order (PO-2).
create table trip_answer (
    id bigint generated always as identity primary key,
    trip_id uuid not null references trip on delete cascade,
    child_id uuid not null,
    terms integer not null,
    is_yes boolean not null,
    -- A parent, or the member of staff who entered a paper.
    answered_by uuid not null,
    is_on_paper boolean not null,
    answered_at timestamptz not null,
    -- The words that were agreed to.
    consent text not null,
    -- «holds»; «lapsed» while its parent has no rights; «away» while the pupil is in none of the classes; «void».
    state text not null default 'holds'
);
create index trip_answer_of_trip on trip_answer (trip_id, child_id);
create index trip_answer_of_child on trip_answer (child_id);

-- Whom to ring during a trip, as somebody gave it for this purpose. The telephone of a profile is shown to nobody.
create table trip_contact (
    trip_id uuid not null references trip on delete cascade,
    child_id uuid not null,
    person_id uuid not null,
    contact text not null,
    given_at timestamptz not null,
    primary key (trip_id, child_id, person_id)
);
create index trip_contact_of_person on trip_contact (person_id, given_at);

-- A pupil's place as it was last published. The row is made when he first goes.
create table trip_place (
    id uuid primary key,
    trip_id uuid not null references trip on delete cascade,
    child_id uuid not null,
    version bigint not null,
    goes boolean not null,
    owed_kopecks bigint not null,
    answered_by uuid,
    changed_at timestamptz not null,
    unique (trip_id, child_id)
);
create index trip_place_of_child on trip_place (child_id);

-- What Ledger says of a place.
create table trip_payment (
    place_id uuid primary key,
    child_id uuid not null,
    paid_kopecks bigint not null,
    unpaid_kopecks bigint not null,
    version bigint not null
);
create index trip_payment_of_child on trip_payment (child_id);
