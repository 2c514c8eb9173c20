-- Whose letter has taken something to an address, so that another reader at that address is not sent it again.
create table mailed (
    -- A hash of the address and of what is told.
    id uuid primary key,
    person_id uuid not null,
    -- The time of which the letter tells.
    since timestamptz not null,
    until timestamptz not null
);
create index mailed_by_person on mailed (person_id);
create index mailed_by_age on mailed (until);
