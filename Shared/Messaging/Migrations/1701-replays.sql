create table replay_cursor (
    -- The epoch and the moment from which the replay was due. The rows of another occasion do not count.
    occasion text not null,
    state text not null,
    -- Null until the opening marker is published.
    run_id uuid,
    last_id uuid,
    sent bigint not null default 0,
    is_closed boolean not null default false,
    primary key (occasion, state)
);
comment on table replay_cursor is 'One row is how far this service has come in republishing one kind of state after a restore.';

create table run_closing (
    run_id uuid not null,
    -- The queue and the state, as in `republished`.
    queue text not null,
    owner_epoch bigint not null,
    expected bigint not null,
    -- When the closing marker was published; null for a run that this service has fetched.
    marker_at timestamptz,
    stage text not null constraint run_closing_stage check (stage in ('counting', 'ending', 'dropping')),
    counted bigint not null,
    last_id uuid,
    -- The block of the copies' table from which rows of earlier epochs are still to be deleted.
    next_block bigint not null,
    try_after timestamptz not null default now(),
    primary key (run_id, queue)
);
comment on table run_closing is 'One row is how far a queue has come in ending the copies that a large republication did not name.';
