-- One row: when the latest checkpoint that has come through the queue of readings was sent.
create table reading_checkpoint (
    is_only boolean primary key default true constraint reading_checkpoint_has_one_row check (is_only),
    sent_at timestamptz not null
);

-- Up to which moment the readings of each device are recorded. The type GateProgress explains the columns.
create table gate_progress (
    device_id uuid primary key,
    has_spoken boolean not null default false,
    has_backlog boolean not null default false,
    spoke_after timestamptz,
    spoke_before timestamptz,
    pending_until timestamptz,
    held_until timestamptz,
    complete_until timestamptz
);
