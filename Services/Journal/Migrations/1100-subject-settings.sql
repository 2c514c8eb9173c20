-- What a subject is in a grade, from a school year until the year of its next row. Without a row, the subject's name decides.
create table subject_setting (
    school_id uuid not null,
    subject text not null,
    grade integer not null,
    from_year integer not null,
    grading text not null constraint subject_setting_grading check (grading in ('marks', 'pass', 'ungraded')),
    is_extracurricular boolean not null,
    primary key (school_id, subject, grade, from_year),
    constraint subject_setting_extracurricular_has_no_marks check (not (is_extracurricular and grading = 'marks'))
);

-- A subject in which marks were given has had averages and results whatever its name, and keeps them.
insert into subject_setting (school_id, subject, grade, from_year, grading, is_extracurricular)
select school_id, subject, grade, min(year), 'marks', false from (
    select c.school_id, taught.subject, c.grade, extract(year from taught.first_day - interval '6 months')::integer as year
    from directory_class c cross join lateral (
        select subject, min(day) as first_day, array_agg(id) as lessons from lesson where class_id = c.id group by subject) taught
    where exists (
        select from unnest(taught.lessons) as held (id)
        where exists (select from mark where lesson_id = held.id and not ended and value in ('5', '4', '3', '2', '1') offset 0) offset 0)
    union all
    select school_id, subject, grade, year from result where not ended and value in ('5', '4', '3', '2', '1')) marked
group by school_id, subject, grade;
