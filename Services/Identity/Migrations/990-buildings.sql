-- A school's buildings. The main one has the school's own identifier, and has a row only once the school has named it.
create table building (
    id uuid primary key,
    school_id uuid not null references school (id),
    name text not null,
    ended boolean not null default false
);
create index building_of_school on building (school_id);

-- Null for a class in the main building.
alter table class add column building_id uuid references building (id);
