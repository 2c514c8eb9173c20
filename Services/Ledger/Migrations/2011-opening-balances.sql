-- The account from which opening balances come to pupils' accounts.
alter table account drop constraint account_kind_known;
alter table account add constraint account_kind_known check (kind in (
    'meals', 'subsidy', 'supplier', 'cashDesk', 'acquiring', 'terminal', 'bankRegister', 'payouts', 'municipality',
    'provider', 'writeOffs', 'till', 'formerSystem'));

create table opening_list (
    id            uuid primary key,
    school_id     uuid not null,
    day           date not null,                    -- of the former operator's act
    total         bigint not null,                  -- of the act, with the rows that are set aside
    set_aside     bigint not null,
    sent_by       uuid not null,
    sent_at       timestamptz not null,
    is_confirmed  boolean,                          -- null while it waits
    decided_by    uuid,
    decided_at    timestamptz,
    posted        bigint not null default 0,        -- what its confirmation has added to all accounts
    posted_on     date,
    operator      jsonb,                            -- the former operator, if he held the money
    constraint opening_list_takes_two check (not (is_confirmed and decided_by = sent_by))
);
create index opening_list_of_school on opening_list (school_id);
comment on table opening_list is 'One row is one list of opening balances that a head has sent, with the accountant''s decision.';

create table opening_line (
    list_id       uuid not null references opening_list (id),
    person_id     uuid not null,
    amount        bigint not null,
    former_number text,
    primary key (list_id, person_id)
);
create index opening_line_of_person on opening_line (person_id);
comment on table opening_line is 'One row is the balance that one list gives one pupil.';

create table opening_balance (
    account_id    uuid not null,
    school_id     uuid not null,
    amount        bigint not null,                  -- the sum of its entries; below zero for a debt
    day           date not null,                    -- the latest day of its lists
    former_number text,
    sent_at       timestamptz not null,             -- of the list that has set it
    primary key (account_id, school_id)
);
create index opening_balance_of_former_number on opening_balance (school_id, ltrim(former_number, '0'));
comment on table opening_balance is 'One row is the confirmed opening balance of one account at one school, with its former number.';
