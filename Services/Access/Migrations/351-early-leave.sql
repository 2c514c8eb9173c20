-- Pupils up to this grade leave before their lessons end only with a permission. A school without a row has no such rule.
create table early_leave_rule (
    school_id uuid primary key,
    last_grade integer not null
);

-- A permission for a whole class is a row for each pupil, all with one id. It holds only while the pupil is in this class.
create table leave_permission (
    id uuid not null,
    person_id uuid not null,
    school_id uuid not null,
    class_id uuid not null,
    day date not null,
    from_time time not null,
    is_by_teacher boolean not null,
    given_by uuid not null,
    given_at timestamptz not null,
    withdrawn_by uuid,
    withdrawn_at timestamptz,
    primary key (person_id, id)
);
create index leave_permission_of_school on leave_permission (school_id, day);
create unique index leave_permission_once_a_day on leave_permission (person_id, day, is_by_teacher) where withdrawn_at is null;

-- From Journal: the lessons that a class really has on a day, without cancelled ones and clubs.
create table class_hours (
    class_id uuid not null,
    day date not null,
    school_id uuid not null,
    lessons jsonb not null,
    version bigint not null,
    primary key (class_id, day)
);
create index class_hours_by_day on class_hours (day);

-- From Journal: the days or lessons of a parent's note of absence, without its reason.
create table noted_absence (
    id uuid primary key,
    person_id uuid not null,
    school_id uuid not null,
    from_on date not null,
    until_on date not null,
    first_lesson integer,
    last_lesson integer,
    ended boolean not null,
    version bigint not null
);
create index noted_absence_of_person on noted_absence (person_id, until_on);
create index noted_absence_of_school on noted_absence (school_id, until_on);
