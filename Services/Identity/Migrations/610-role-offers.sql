-- A role for somebody of another school waits here until he accepts it. Until then he has no tie to the school that offers it.
create table role_offer (
    id uuid primary key,
    person_id uuid not null references person (id),
    school_id uuid not null references school (id),
    role text not null,
    class_id uuid references class (id) on delete cascade,
    subject text,
    -- What the school knows him by: the number that it typed, or the name of its former member of staff.
    known_as text not null,
    offered_by uuid not null references person (id),
    expires_at timestamptz not null,
    constraint role_offer_once unique nulls not distinct (person_id, school_id, role, class_id, subject)
);
create index role_offer_by_school on role_offer (school_id);
