-- What other services were last told about whether a consent waits for its payer's confirmation.
alter table auto_top_up
    add column is_pause_published boolean not null default false,
    add column pause_version bigint not null default 0;
create index auto_top_up_unpublished_pause on auto_top_up (id) where is_pause_published <> (state = 'paused' and suspended_until is null);
