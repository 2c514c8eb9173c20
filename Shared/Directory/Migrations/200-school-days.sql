-- Journal's school days: one row for each school, with the event as it was published.
create table directory_school_days (
    id uuid primary key,
    days jsonb not null,
    ended boolean not null,
    epoch bigint not null,
    version bigint not null,
    told_at timestamptz not null
);
