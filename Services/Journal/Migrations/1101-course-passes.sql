-- «Зачтено» for a school year in an extracurricular group. It is no row of `result`: a group may be named like a subject.
create table course_pass (
    group_id uuid not null,
    year integer not null,
    person_id uuid not null,
    set_by uuid,
    set_by_name text not null,
    set_at timestamptz not null,
    primary key (group_id, year, person_id)
);
create index course_pass_of_pupil on course_pass (person_id, year);
