create table school_turn (
    job text not null,
    school_id uuid not null,
    -- A random identifier that the job draws when its process starts.
    replica uuid not null,
    taken_at timestamptz not null,
    primary key (job, school_id)
);
comment on table school_turn is 'One row is the replica that last served a school in a scheduled job, and when it began; see SchoolTurns.';
