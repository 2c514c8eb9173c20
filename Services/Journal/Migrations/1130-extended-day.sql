-- What a legal guardian has told one school about his child's way home. A row holds until it is withdrawn or its giver's rights end.
-- It names a collector, or lets the child leave alone, or else only gives the guardian's own telephone.
create table pickup_permission (
    id uuid primary key,
    person_id uuid not null,
    school_id uuid not null,
    name text,
    relation text,
    phone text,
    alone_from time,
    given_by uuid not null,
    given_at timestamptz not null,
    -- Null in a row that a newer one has replaced.
    withdrawn_by uuid,
    withdrawn_at timestamptz,
    constraint pickup_permission_of_one_kind check ((name is null) = (relation is null) and (phone is null) <> (alone_from is null))
);
create index pickup_permission_of_person on pickup_permission (person_id);

-- What the teacher of an extended-day group pressed about a child. Absences themselves are in the table attendance.
create table door_press (
    id uuid primary key,
    school_id uuid not null,
    lesson_id uuid not null,
    day date not null,
    -- Counts the meeting's presses; one press may concern several children.
    step integer not null,
    token uuid not null,
    person_id uuid not null,
    kind text not null,
    happened_at timestamptz not null,
    -- Set where the collector is a legal guardian.
    collected_by uuid,
    collected_by_name text,
    reason text,
    -- The attendance that an undo restores.
    was jsonb not null,
    -- Whether this press decided about the last child, and so marked the meeting's attendance as taken.
    completed_roll boolean not null default false,
    has_returned boolean not null default false,
    undone boolean not null default false,
    pressed_by uuid not null,
    changed_at timestamptz not null,
    version bigint not null default 1
);
create index door_press_of_lesson on door_press (lesson_id);
create index door_press_of_person on door_press (person_id, day);

-- An exit through a gate of which the group's teachers were alerted. It is kept as long as passages are.
create table exit_alarm (
    id uuid primary key,
    school_id uuid not null,
    group_id uuid not null,
    lesson_id uuid not null,
    person_id uuid not null,
    day date not null,
    passed_at timestamptz not null,
    teacher_ids uuid[] not null,
    ended boolean not null default false,
    version bigint not null default 1
);
create index exit_alarm_of_lesson on exit_alarm (lesson_id);
create index exit_alarm_by_age on exit_alarm (day);
create index exit_alarm_of_person on exit_alarm (person_id);
