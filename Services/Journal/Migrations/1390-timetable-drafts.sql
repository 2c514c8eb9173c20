-- A school's timetable in the making. It holds places and pins only: the lessons and their teachers come from the curriculum.
create table timetable_draft (
    school_id uuid not null,
    -- The calendar year in which its school year begins.
    year integer not null,
    from_on date not null,
    keeps_present boolean not null,
    places jsonb not null,
    -- The places before the last change, for its undo.
    earlier_places jsonb,
    -- Changes with the places, so that a form from an outdated page is refused.
    version uuid not null,
    primary key (school_id, year)
);

-- A request to compose a draft, and how far it has come.
create table timetable_run (
    id uuid primary key,
    school_id uuid not null,
    year integer not null,
    seed bigint not null,
    allowed_seconds integer not null,
    asked_at timestamptz not null,
    -- The lease of the replica that works on it, and when that last renewed it.
    lease uuid,
    renewed_at timestamptz,
    -- How often it was begun, not counting orderly shutdowns.
    attempts integer not null default 0,
    used_seconds integer not null default 0,
    best_places jsonb,
    -- The lessons that FET could not take.
    set_aside uuid[] not null default '{}',
    outcome text constraint timetable_run_outcome check (outcome in ('finished', 'stopped', 'failed'))
);
create index timetable_run_of_school on timetable_run (school_id);
create unique index timetable_run_one_open on timetable_run (school_id) where outcome is null;
