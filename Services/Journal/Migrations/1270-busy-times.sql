-- The hours of parents' evenings, as Notifier has published them.
create table evening (
    id uuid primary key,
    school_id uuid not null,
    starts_at timestamptz not null,
    ends_at timestamptz not null,
    version bigint not null
);
create index evening_of_school on evening (school_id, ends_at);

-- A school's `BusyTimesChanged`, as it was last published.
create table busy_times (
    school_id uuid primary key,
    version bigint not null,
    times jsonb not null
);
