create table cleared_attendance (
    attendance_id uuid primary key references attendance (id) on delete cascade,
    -- The hour that the lesson has left.
    day date not null,
    number integer not null,
    state text not null,
    late_minutes integer,
    -- The version that clearing gave the attendance. Any later one is a teacher's entry.
    version bigint not null
);
comment on table cleared_attendance is
    'One row is an absence or a late arrival that was cleared when its lesson left an hour, and that returns with the lesson.';

create table cleared_owed_mark (
    lesson_id uuid not null references lesson (id) on delete cascade,
    person_id uuid not null,
    place integer not null,
    due_on date,
    homework text,
    noted_by uuid,
    noted_by_name text not null,
    noted_at timestamptz not null,
    primary key (lesson_id, person_id, place)
);
comment on table cleared_owed_mark is 'One row is a mark that a pupil owed in a cancelled lesson, and that returns with the lesson.';
