create table directory_api_key (
    id uuid primary key,
    secret_hash text not null,
    last_day date not null,
    admissions jsonb not null,
    ended boolean not null,
    epoch bigint not null,
    version bigint not null,
    told_at timestamptz not null
);
comment on table directory_api_key is 'One row is a key with which a program reads the API. A revoked key is ended.';
comment on column directory_api_key.admissions is 'The schools and municipalities that admit the key, with its scopes and grantors.';

create index directory_api_key_secret on directory_api_key (secret_hash);
