-- Ledger owns the certificate (CE-2), Identity the data for applications (ID-39). Journal keeps a copy of each.

create table certificate_account (
    person_id uuid primary key,
    -- All three are null when the child has been forgotten.
    register_id uuid,
    number text,
    account jsonb,
    version bigint not null
);
create index certificate_account_number on certificate_account (number);

create table certificate_terms (
    register_id uuid primary key,
    -- Null when they have ended.
    terms jsonb,
    version bigint not null
);

create table application_data (
    guardian_id uuid not null,
    child_id uuid not null,
    -- Only to see whether it changes: the address that counts is in convenient_address.
    address text,
    passport text,
    passport_issued text,
    registered_at text,
    child_document text,
    version bigint not null,
    primary key (guardian_id, child_id)
);
create index application_data_of_child on application_data (child_id);

-- The numbers that families have typed. A child has at most one that activated the certificate, and the last request to the keeper.
create table typed_certificate (
    person_id uuid not null,
    was_activated boolean not null,
    number text not null constraint typed_certificate_number_ten_digits check (number ~ '^[0-9]{10}$'),
    born_on date,
    typed_at timestamptz not null,
    version bigint not null,
    -- When Ledger is told next; null once it is known to listen.
    due_at timestamptz,
    -- From then on the copy of Ledger's state counts instead.
    is_answered boolean not null default false,
    primary key (person_id, was_activated)
);
create index typed_certificate_due on typed_certificate (due_at) where due_at is not null;
create index typed_certificate_activated on typed_certificate (number) where was_activated and not is_answered;

insert into typed_certificate (person_id, was_activated, number, born_on, typed_at, version, due_at)
select person_id, true, number, born_on, set_at, 1, set_at from child_certificate;

-- This table now holds the protection alone (SE-11), which is chosen without a number. The column stays for the earlier version,
-- which may still run during an upgrade.
alter table child_certificate
    alter column number drop not null,
    alter column full_name drop not null,
    alter column born_on drop not null,
    add constraint child_certificate_has_birthday check (presence = 'forbidden' or born_on is not null);
drop index child_certificate_number;
