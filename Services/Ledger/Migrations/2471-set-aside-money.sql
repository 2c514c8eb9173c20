-- The rows that the list sets aside, and the earlier ones that it posts; null until Canteen has told them.
alter table opening_list add column set_aside_rows jsonb;
-- Whether the list corrects earlier ones without an act of its own.
alter table opening_list add column is_correction boolean not null default false;

create table set_aside_payout (
    school_id      uuid not null,
    row_id         uuid not null,
    list_id        uuid not null references opening_list (id),  -- the list that has given the row its sum
    amount         bigint not null,
    asked_by       uuid not null,
    asked_at       timestamptz not null,
    confirmed_by   uuid,
    confirmed_at   timestamptz,                                 -- null while it waits
    paid_on        date,                                        -- the school's day of confirmed_at
    paper          text,                                        -- the number of the payment's document
    is_by_operator boolean not null default false,              -- whether the former operator has paid the family himself
    primary key (school_id, row_id),
    constraint set_aside_payout_amount_positive check (amount > 0),
    constraint set_aside_payout_takes_two check (confirmed_by <> asked_by)
);
comment on table set_aside_payout is 'One row is the payout of one set-aside row of the opening balances to its family.';
