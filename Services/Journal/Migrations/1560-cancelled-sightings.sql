-- A sighting that the teacher takes back keeps its row. He may then record another one on the same day.
alter table sighting
    add column id uuid not null default gen_random_uuid(),
    add column cancelled_at timestamptz,
    drop constraint sighting_pkey,
    add primary key (person_id, id);
create unique index sighting_in_force on sighting (person_id, day, school_id) where cancelled_at is null;
