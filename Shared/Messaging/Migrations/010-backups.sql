-- How this schema's backups and drills went: written by zvonok-backup and zvonok-drill, shown in the service's metrics.
create table backup_outcome (
    task text primary key constraint backup_outcome_task check (task in ('backup', 'drill')),
    last_failed boolean not null,
    -- The three below describe the last attempt that succeeded.
    succeeded_at timestamptz,
    size_bytes bigint,
    duration_seconds double precision
);
