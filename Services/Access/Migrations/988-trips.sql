-- From Notifier: a pupil's place on a trip. It has ended while he does not go.
create table trip_place (
    id uuid primary key,
    trip_id uuid not null,
    person_id uuid not null,
    school_id uuid not null,
    title text not null,
    from_on date not null,
    until_on date not null,
    leaves_at time not null,
    returns_at time not null,
    ended boolean not null,
    version bigint not null
);
create index trip_place_of_person on trip_place (person_id, until_on);
create index trip_place_of_school on trip_place (school_id, until_on);
