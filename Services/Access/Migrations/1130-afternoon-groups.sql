-- The day of a club, a course or an extended-day group has the group in class_id, no lessons, and its meetings here.
alter table class_hours add column meetings jsonb not null default '[]';
create index class_hours_with_meetings on class_hours (school_id, day) where meetings <> '[]';

-- Two groups of one pupil have the same lesson number.
alter table noted_attendance add column lesson_id uuid;

-- From Journal: the teacher of an extended-day group has let the child go. It has ended if she undid that, or he has come back.
create table noted_pickup (
    id uuid primary key,
    person_id uuid not null,
    lesson_id uuid not null,
    day date not null,
    left_at timestamptz not null,
    ended boolean not null,
    version bigint not null
);
create index noted_pickup_of_person on noted_pickup (person_id, day);

-- From Journal: a guardian lets the child leave his afternoon groups alone from this time on.
create table alone_permission (
    id uuid primary key,
    person_id uuid not null,
    school_id uuid not null,
    given_by uuid not null,
    from_time time not null,
    ended boolean not null,
    version bigint not null
);
create index alone_permission_of_person on alone_permission (person_id);
