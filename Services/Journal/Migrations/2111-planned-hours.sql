create table class_planned_hours (
    school_id uuid not null,
    year integer not null,
    class_id uuid not null,
    half_hours integer not null check (half_hours > 0),
    primary key (school_id, year, class_id)
);
comment on table class_planned_hours is
    'One row holds the weekly hours of one class in one school year, if its imported curriculum left some of them without a subject.';
comment on column class_planned_hours.year is 'The calendar year in which the school year begins.';
comment on column class_planned_hours.half_hours is
    'The lessons in two weeks, with and without a subject. Extracurricular ones do not count.';
