create table top_up_part (
    transfer_id uuid primary key references transfer (id),
    top_up_id   uuid not null references transfer (id),
    step        integer not null,                   -- counts from 1; the rows of one step sum to zero
    account_id  uuid not null references account (id),
    amount      bigint not null,
    refund_id   uuid,                               -- the card refund or cash reversal that it serves; null for an accountant's move
    constraint top_up_part_once unique (top_up_id, step, account_id)
);
comment on table top_up_part is 'One row is what a correction of a cash or card payment has brought to one account or taken off it.';
create index top_up_part_of_account on top_up_part (account_id);
create trigger top_up_part_never_changes before update or delete or truncate on top_up_part
    for each statement execute function refuse_change();
