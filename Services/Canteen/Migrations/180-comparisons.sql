-- One comparison of sales with Ledger's charges. It goes backwards from its start to `since`, one query at a time.
create table sales_comparison (
    id uuid primary key,
    -- Of a nightly one.
    night date constraint sales_comparison_once_a_night unique,
    due_at timestamptz not null,
    since timestamptz not null,
    -- What is still to be compared lies before this; null until it starts.
    until timestamptz,
    -- The query that Ledger has not answered yet, and how each attempt stood when it was sent.
    query_id uuid,
    queried_at timestamptz,
    queried jsonb,
    -- After Canteen's own database went back: the period whose sales it may have lost.
    lost_from timestamptz,
    lost_until timestamptz,
    finished_at timestamptz
);

-- `asked_at` is when Ledger was last asked about the attempt.
create index attempt_by_time on attempt (asked_at);

-- What a comparison found.
create table sale_difference (
    sale_id uuid not null,
    kind text not null,
    charge_id uuid not null,
    person_id uuid not null,
    school_id uuid not null,
    day date not null,
    what text not null,
    amount_kopecks bigint not null,
    found_at timestamptz not null default now(),
    -- Since when sale and charge agree.
    settled_at timestamptz,
    -- The accountant who has marked it as checked.
    checked_by uuid,
    checked_at timestamptz,
    primary key (sale_id, kind)
);
create index sale_difference_of_school on sale_difference (school_id, found_at);
create index sale_difference_unsettled on sale_difference (charge_id) where settled_at is null;
