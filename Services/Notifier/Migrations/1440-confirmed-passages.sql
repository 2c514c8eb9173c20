-- The latest access.passages.confirmed of each school. A school has no row while Access is too old to publish it.
create table gate_confirmation (
    school_id uuid primary key,
    checked_at timestamptz not null,
    confirmation jsonb not null
);
