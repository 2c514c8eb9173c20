-- When a teacher pressed «Все были». Any entry in a lesson that has begun sets called_at, which does not outrank the gates.
alter table lesson add column all_present_at timestamptz;

-- A class teacher's word that a pupil is at school though no gate has seen him. Kept as long as the passages.
create table sighting (
    person_id uuid not null,
    day date not null,
    school_id uuid not null,
    seen_at timestamptz not null,
    primary key (person_id, day, school_id)
);
create index sighting_of_school on sighting (school_id, day);
