-- Up to which moment Journal has all passages of each building, and from when its data count as missing. The arrays are parallel.
create table gate_coverage (
    school_id uuid primary key,
    checked_at timestamptz not null,
    building_ids uuid[] not null,
    complete_until timestamptz[] not null,
    expires_at timestamptz[] not null,
    -- The day of which Journal had fewer passages than Access at the latest confirmation.
    short_on date
);

-- The latest time that each class's teacher was asked to check who is at school, because the gates' data were missing.
create table attendance_check (
    class_id uuid primary key,
    id uuid not null unique,
    school_id uuid not null,
    day date not null,
    since timestamptz not null,
    ended boolean not null default false
);
create index attendance_check_open on attendance_check (school_id) where not ended;

alter table discrepancy
    -- Whether its alert waits for the gates' data.
    add column is_held boolean not null default false,
    -- When the parents were last alerted, and of which lessons; null again once that alert is withdrawn.
    add column told_at timestamptz,
    add column told_lessons bigint[];
create index discrepancy_held on discrepancy (school_id, day) where is_held and not ended;
