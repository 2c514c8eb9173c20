-- The figures by which a school judges its timetable. A school without a row has the defaults of WeekNorms.
create table timetable_norms (
    school_id uuid primary key,
    -- Only what differs from the defaults: the limits by grade, and the points by subject and grade.
    limits jsonb not null,
    points jsonb not null,
    last_grade_with_sport_day integer not null,
    -- Minutes after midnight.
    earliest_start integer not null,
    latest_end integer not null,
    light_weekdays integer[] not null,
    light_day_percent integer not null,
    hard_points integer not null,
    first_hard_lesson integer not null,
    last_hard_lesson integer not null,
    full_post integer not null,
    travel_minutes integer not null
);
