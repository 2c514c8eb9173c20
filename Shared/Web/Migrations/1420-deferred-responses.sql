-- A request about a long list, which is answered in the background: its progress, and then its response. Any replica can show both.
create table web_deferred_response (
    id uuid primary key,
    -- A hash of the user and the path, for whom alone it opens.
    audience bytea not null,
    -- A hash of all that the response depends on, by which a repeated request finds the running one.
    request bytea not null,
    -- When the process that works on it last said so.
    seen_at timestamptz not null default now(),
    is_waiting boolean not null default true,
    rows_in_all integer not null default 0,
    rows_done integer not null default 0,
    status integer,
    headers jsonb,
    body bytea,
    constraint web_deferred_response_whole check (num_nulls(status, headers, body) in (0, 3))
);
create index web_deferred_response_running on web_deferred_response (request) where status is null;
