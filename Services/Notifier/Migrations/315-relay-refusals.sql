-- What the relay has refused, how long letters pause for it, how much of a daily quota is used, and bounces that were not understood.

alter table letter
    -- How often the relay has refused it with other letters taken in between.
    add column refusals integer not null default 0,
    -- The relay's `recoveries` at the last of those refusals.
    add column refused_in bigint,
    -- When it took a place in the daily quota; only where there is one.
    add column admitted_at timestamptz,
    -- When its bounce was read, and the reason found there.
    add column returned_at timestamptz,
    add column diagnosis text;
create index letter_admitted on letter (admitted_at) where admitted_at is not null;
create index letter_returned on letter (returned_at) where returned_at is not null;
create index letter_expires on letter (expires_at) where state in ('waiting', 'sending');
create index letter_of_domain on letter (lower(split_part(email, '@', 2)), ended_at) where state in ('sent', 'refused', 'returned');
create index letter_failed on letter (person_id, queued_at) where last_error is not null;
create index letter_latest_of_person on letter (person_id, queued_at) include (id);
drop index letter_of_person;
create index returned_address_of_domain on returned_address (split_part(address, '@', 2));

-- One row.
create table mail_relay (
    is_the_one boolean primary key default true check (is_the_one),
    -- Letters refused for the first time since the relay last took one.
    run integer not null default 0,
    is_refusing boolean not null default false,
    -- How often it has taken a letter after refusing one.
    recoveries bigint not null default 0
);
insert into mail_relay default values;

-- A kind of letters that is not offered to the relay for a while. The row goes when the relay takes one again.
create table mail_pause (
    kind text primary key,
    -- Each is longer than the one before.
    pauses integer not null,
    until timestamptz not null,
    -- What the relay said last.
    reason text not null
);

-- What came into the mailbox of returns and was not understood.
create table unclear_return (
    -- Made from its bytes: a mailbox may hand a letter over twice.
    id uuid primary key,
    -- Whom the letter that came back was for, where that is known.
    person_id uuid,
    received_at timestamptz not null,
    why text not null,
    excerpt text not null
);
create index unclear_return_received on unclear_return (received_at);
