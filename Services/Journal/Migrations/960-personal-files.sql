-- The number of a pupil's personal file at a school, as Identity tells it.
create table personal_file (
    person_id uuid not null,
    school_id uuid not null,
    number text not null,
    version bigint not null,
    primary key (person_id, school_id)
);
