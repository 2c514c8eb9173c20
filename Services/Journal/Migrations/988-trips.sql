-- From Notifier: a pupil's place on a trip. It has ended while he does not go.
create table trip_place (
    id uuid primary key,
    person_id uuid not null,
    school_id uuid not null,
    title text not null,
    destination text not null,
    from_on date not null,
    until_on date not null,
    leaves_at time not null,
    returns_at time not null,
    -- When a parent agreed: a valid reason that a teacher saved since is the trip's.
    agreed_at timestamptz not null,
    ended boolean not null,
    version bigint not null
);
create index trip_place_of_person on trip_place (person_id, until_on);
