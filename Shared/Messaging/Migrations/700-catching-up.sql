-- What each service has last announced of itself, this one included; see Peer.
create table peer (
    service text primary key,
    -- Null until it has announced anything.
    version text,
    -- By the name of a state, the revision at which the service can send it.
    revisions jsonb not null default '{}',
    waits_for text[] not null default '{}'
);

-- How far each queue has come in fetching each kind of state from its owner; see CatchUp. Deleting a row fetches that kind again.
create table needed_state (
    queue text not null,
    state text not null,
    -- The row counts only for this revision, and while this service has this epoch.
    revision bigint not null,
    own_epoch bigint not null,
    -- The request that has no answer yet.
    request_id uuid,
    asked_at timestamptz,
    ask_again_at timestamptz,
    -- What the owner has sent so far. Its epoch is that of the first page.
    run_id uuid,
    owner_epoch bigint,
    last_id uuid,
    sent bigint not null default 0,
    all_sent_at timestamptz,
    done_at timestamptz,
    primary key (queue, state)
);
