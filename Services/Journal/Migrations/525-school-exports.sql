-- The latest export of a school: asked for, made in the background, kept for some days.
create table school_export (
    id uuid primary key,
    school_id uuid not null constraint school_export_one_per_school unique,
    year integer not null,
    with_marks boolean not null,
    asked_by uuid not null,
    asked_at timestamptz not null,
    -- How often a process has begun it. Only the one that began last may finish it.
    attempts integer not null default 0,
    -- When that process last said how far it is; null while nobody works on it.
    seen_at timestamptz,
    percent integer not null default 0,
    has_failed boolean not null default false,
    made_at timestamptz,
    -- Counts and sizes, for its page.
    summary jsonb,
    constraint school_export_made_with_summary check ((made_at is null) = (summary is null))
);

-- The bytes of its two ZIPs.
create table school_export_piece (
    export_id uuid not null references school_export on delete cascade,
    file text not null,
    place integer not null,
    content bytea not null,
    primary key (export_id, file, place)
);
alter table school_export_piece alter column content set storage external;
