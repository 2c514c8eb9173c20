create table lost_writes (
    starts_at timestamptz not null,
    ends_at timestamptz primary key
);
comment on table lost_writes is
    'One row is a period whose writes this service may have lost, because its database was restored or went back in time.';

alter table peer add column losses jsonb not null default '[]';
comment on column peer.losses is 'The recent rows of another service''s `lost_writes` as it has announced them, in Unix seconds.';

create table confirmed_loss (
    id uuid primary key,
    confirmed_at timestamptz not null
);
comment on table confirmed_loss is
    'One row is a member of staff''s word that he has checked a lost period. Its id is a hash of the person, the service and the period.';

create table open_list (
    service text not null,
    school_id uuid not null,
    role text not null,
    primary key (school_id, role, service)
);
comment on table open_list is
    'One row says that a service lists, for a role at a school, protective acts that a restore could not apply.';
