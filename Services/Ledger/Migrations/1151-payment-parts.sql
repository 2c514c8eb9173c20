-- What a bank payment has brought to accounts or taken off them, besides its own top-up in partner_payment.transfer_id.
create table payment_part (
    transfer_id uuid primary key references transfer (id),
    partner_id  uuid not null,
    number      text not null,
    step        integer not null,                   -- 0 for a division when it was credited; corrections count from 1
    account_id  uuid not null references account (id),
    amount      bigint not null,
    foreign key (partner_id, number) references partner_payment (partner_id, number),
    constraint payment_part_once unique (partner_id, number, step, account_id)
);
create index payment_part_of_account on payment_part (account_id);
create trigger payment_part_never_changes before update or delete or truncate on payment_part
    for each statement execute function refuse_change();

-- The acquirer's transfer of card payments is set aside by nobody's decision.
alter table register_decision
    add column is_of_acquirer boolean not null default false,
    alter column decided_by drop not null;
