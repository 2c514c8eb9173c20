-- Where a scheduled change of year will put pupils and class teachers. The arrays go in pairs, and are empty and the
-- day is null unless the change is scheduled.
create table directory_coming_year (
    id uuid primary key,
    school_id uuid not null,
    year integer not null,
    day date,
    pupil_ids uuid[] not null,
    pupil_class_ids uuid[] not null,
    teacher_ids uuid[] not null,
    teacher_class_ids uuid[] not null,
    version bigint not null
);
create index directory_coming_year_school on directory_coming_year (school_id) where day is not null;
