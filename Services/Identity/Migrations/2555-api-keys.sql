create table api_key (
    id uuid primary key,
    school_id uuid not null references school (id),
    number text not null unique,
    name text not null,
    secret_hash text not null unique,
    last_day date not null,
    issued_at timestamptz not null,
    revoked_at timestamptz,
    version bigint not null default 1
);
create index api_key_by_school on api_key (school_id);
comment on table api_key is 'One row is a read-only key that a school or a municipality has issued to a program.';
comment on column api_key.number is 'Names the key to the directors of further schools and to the operator. It opens nothing.';

create table api_key_scope (
    key_id uuid not null references api_key (id),
    school_id uuid not null references school (id),
    scope text not null,
    granted_by uuid references person (id),
    lapsed boolean not null default false,
    used_on date,
    primary key (key_id, school_id, scope)
);
create index api_key_scope_by_school on api_key_scope (school_id);
create index api_key_scope_by_grantor on api_key_scope (granted_by);
comment on table api_key_scope is 'One row is a scope that a school has chosen for a key. A school admits a key while it has such a row.';
comment on column api_key_scope.granted_by is 'Null while nobody grants the scope: it waits for its grantor, or was withdrawn.';
comment on column api_key_scope.lapsed is 'True once the grantor has lost the role that the scope needs.';
comment on column api_key_scope.used_on is 'The last day on which the key read this scope at this school.';

create table api_key_use (
    entry_id uuid not null,
    counter_id uuid not null,
    requests bigint not null,
    primary key (entry_id, counter_id)
);
comment on table api_key_use is 'One row counts the requests that one process has answered for a key, school, day and scope.';
comment on column api_key_use.entry_id is 'The row of audit that names the key, the school, the day and the scope.';
