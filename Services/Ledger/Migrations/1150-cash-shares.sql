-- The account from which cash that the supplier took at a till comes to a child's account.
alter table account drop constraint account_kind_known;
alter table account add constraint account_kind_known check (kind in (
    'meals', 'subsidy', 'supplier', 'cashDesk', 'acquiring', 'terminal', 'bankRegister', 'payouts', 'municipality',
    'provider', 'writeOffs', 'till'));

-- What such cash paid of each line of its sale. The supplier has it already, so he is owed that much less.
create table cash_share (
    transfer_id uuid not null references transfer (id),
    place       integer not null,
    school_id   uuid not null,
    account_id  uuid not null,
    day         date not null,                      -- of the sale
    month       date not null,                      -- the accounting month: the sale's, or the first open one
    portions    jsonb,                              -- a list of one; null for the buffet's goods
    amount      bigint not null,                    -- below zero when the cash was given back
    made_at     timestamptz not null,
    primary key (transfer_id, place)
);
create index cash_share_of_month on cash_share (school_id, month, day);
create trigger cash_share_never_changes before update or delete or truncate on cash_share
    for each statement execute function refuse_change();
