-- A chargeback that was entered by mistake, or that the bank has decided for the school. Its money comes back as a top-up.
create table chargeback_reversal (
    refund_id       uuid primary key references card_refund (id),
    account_id      uuid not null references meals_account (id),
    return_id       uuid unique,                    -- the transfer of the chargeback; null if only the fee was disputed
    transfer_id     uuid unique,                    -- the top-up that undoes it
    reason          text not null constraint chargeback_reversal_reason_given check (reason <> ''),
    made_by         uuid not null,
    made_at         timestamptz not null
);
create index chargeback_reversal_of_account on chargeback_reversal (account_id);
create trigger chargeback_reversal_never_changes before update or delete or truncate on chargeback_reversal
    for each statement execute function refuse_change();

-- A statement asks whether a top-up was a debit.
create index card_payment_of_transfer on card_payment (transfer_id) where transfer_id is not null;

-- An offset below zero is a refund receipt: what an earlier receipt named as given is an advance again.
alter table card_offset drop constraint card_offset_amount_positive;
alter table card_offset add constraint card_offset_amount_given check (amount <> 0);
alter table card_offset drop constraint card_offset_once_a_month;
create unique index card_offset_once_a_month on card_offset (payment_id, month) where amount > 0;
create index card_offset_of_payment on card_offset (payment_id);

-- A movement that has brought money back which receipts may have named as spent.
create table card_advance_review (
    movement_id     uuid primary key,
    account_id      uuid not null references meals_account (id)
);
