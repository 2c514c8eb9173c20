-- The latest access.passages.confirmed of each school, so that Access's own pages agree with those of its consumers.
create table gate_confirmation (
    school_id uuid primary key,
    confirmation jsonb not null
);
