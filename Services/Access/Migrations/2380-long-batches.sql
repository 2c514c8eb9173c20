create table waiting_batch (
    id bigint generated always as identity primary key,
    device_id uuid not null references device (id),
    -- The name under which it was sent.
    device_name text not null,
    received_at timestamptz not null,
    -- What was known at its arrival: the start of an outage of Access, and the error of the device's clock.
    outage_began timestamptz,
    clock_ahead_seconds bigint,
    -- The offsets in the body of the bracket or comma before each portion, and of the closing bracket.
    cuts bigint[] not null,
    reading_count bigint not null,
    recorded_portions bigint not null default 0,
    -- The tries of the next portion. Each postpones the following one before it begins, in case it ends the process.
    tries integer not null default 0,
    due_at timestamptz not null default now(),
    body bytea not null
);
-- A portion of an uncompressed body is read without the rest.
alter table waiting_batch alter column body set storage external;
create index waiting_batch_of_device on waiting_batch (device_id, id);
comment on table waiting_batch is
    'One row is a long batch of readings that is being recorded in portions. Its body then moves to raw_reading.';

create table parked_batch (
    id uuid primary key,
    device_id uuid not null references device (id),
    received_at timestamptz not null
);
comment on table parked_batch is
    'One row is a recent message of readings that was too large, and that the operator has not replayed from the dead letters.';
