-- The desk of a register's keeper (CE-2, CE-3), and what Identity tells others about certificates.

-- The copy of each child's certificate, which Ledger owns.
create table certificate_account (
    child_id uuid primary key references person (id) on delete cascade,
    -- With its owner's epoch.
    version bigint not null,
    number text,
    state text not null,
    last_day date,
    requested_number text,
    requested_on date,
    declined_reason text,
    declined_on date,
    -- The stored numbers with their sources, while they disagree.
    claims jsonb not null,
    is_number_shared boolean not null,
    -- The last day by the birth date, once it was sent because Ledger had another.
    last_day_sent date
);
create index certificate_account_by_number on certificate_account (number);

-- The keeper's last decision about a child, and Ledger's answer to it.
create table certificate_decision (
    child_id uuid primary key references person (id) on delete cascade,
    command_id uuid not null,
    action text not null,
    number text,
    sent_at timestamptz not null,
    is_answered boolean not null default false,
    refusal text
);

-- Whether Ledger has been told of a number that a statement made up. No new ones are made.
alter table certificate add column is_told boolean not null default false;
create index certificate_untold on certificate (child_id) where not is_told;

alter table particulars
    add column id uuid not null default gen_random_uuid(),
    add column version bigint not null default 0,
    -- `changed_at` of the texts that Journal has been told; null while it has none, or was told that they have ended.
    add column told_as_of timestamptz,
    add constraint particulars_id_once unique (id);
create index particulars_by_child on particulars (child_id);
create index particulars_untold on particulars (guardian_id) where told_as_of is distinct from changed_at;
