-- Days on which classes, or one pupil, stay at home. A period that names no class, grade or pupil concerns the whole school.
create table home_period (
    id uuid primary key,
    school_id uuid not null,
    kind text not null constraint home_period_kind check (kind in ('holidays', 'suspended', 'remote', 'mayStayHome', 'taughtAtHome')),
    first_on date not null,
    last_on date not null,
    class_ids uuid[] not null default '{}',
    grades integer[] not null default '{}',
    -- It limits the period to the days on which a class learns in this shift.
    shift integer,
    pupil_id uuid,
    reason text,
    order_text text,
    -- Of the lessons that were recorded when the period was saved: those that had been held, and those only prepared.
    held_lesson_ids uuid[] not null default '{}',
    dropped_lesson_ids uuid[] not null default '{}',
    made_by uuid not null,
    made_at timestamptz not null,
    changed_by uuid not null,
    changed_at timestamptz not null,
    is_withdrawn boolean not null default false,
    constraint home_period_ends_after_it_began check (last_on >= first_on),
    -- A reason could name an illness.
    constraint home_period_of_pupil check (pupil_id is null or (reason is null and shift is null and class_ids = '{}' and grades = '{}'))
);
create index home_period_of_school on home_period (school_id, last_on);
create index home_period_by_pupil on home_period (pupil_id) where pupil_id is not null;
