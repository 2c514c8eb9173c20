-- History and replays leave the outbox after live events, at a limited rate. An older relay sends all rows in the order of `seq`.
alter table outbox add column is_backlog boolean not null default false, add column erased_with uuid;
comment on column outbox.is_backlog is 'Whether the row is history or part of a replay, which live rows of other aggregates overtake.';
comment on column outbox.erased_with is 'For waiting history, a digest of the person whose erasure deletes the row.';

create index outbox_live on outbox (seq) where not is_backlog;
create index outbox_backlog_of_aggregate on outbox (partition_key, seq) where is_backlog and partition_key is not null;

create table recent_erasure (
    digest uuid primary key,
    seen_at timestamptz not null default now()
);
comment on table recent_erasure is 'One row is a digest of a recently erased person, whose late history and replayed records are dropped.';
