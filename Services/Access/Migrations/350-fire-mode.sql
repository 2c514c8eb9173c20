-- Each time that a school's gates let everybody through: who or which gate's fire input began it, and who ended it.
create table fire_mode (
    id uuid primary key,
    school_id uuid not null,
    started_at timestamptz not null,
    started_by uuid,
    device_id uuid references device,
    ended_at timestamptz,
    ended_by uuid,
    constraint fire_mode_has_one_cause check ((started_by is null) <> (device_id is null))
);
create index fire_mode_of_school on fire_mode (school_id, started_at);
create unique index fire_mode_is_on_once on fire_mode (school_id) where ended_at is null;

-- Schools whose gates have not been sent the present mode yet.
create table unsent_gate_mode (
    school_id uuid primary key
);
