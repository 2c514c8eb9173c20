-- What a service needs to notice that its database has gone back in time; see DatabaseWatch.

-- Where these tables were, and under which epoch, when a copy of the service last looked. Empty until the first start.
create table database_history (
    single boolean primary key default true constraint database_history_is_one_row check (single),
    -- The server's system identifier and the OID of this table: a restored dump changes them.
    origin text not null,
    -- A promotion or a point-in-time recovery changes it.
    timeline text not null,
    epoch bigint not null,
    -- The last time that a copy raised the epoch: when, why, and from when on writes may be lost.
    went_back_at timestamptz,
    went_back_because text,
    went_back_to timestamptz,
    -- From when on all states are to be republished, and which copy is doing it.
    republish_after timestamptz,
    republisher uuid
);

-- Each running copy counts up in its own row and remembers the number: a lower one here means that commits were lost.
create table database_heartbeat (
    copy_id uuid primary key,
    beat bigint not null,
    seen_at timestamptz not null
);
