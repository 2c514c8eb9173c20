create table desk_owner (
    number          bigint generated always as identity primary key,
    school_id       uuid not null,
    starts_on       date not null,
    is_school       boolean not null,
    made_by         uuid not null,
    made_at         timestamptz not null
);
create index desk_owner_of_school on desk_owner (school_id, starts_on);
comment on table desk_owner is 'One row is an entry of whose the cash at a school''s desk is from a day on. Of two for one day, the later holds.';
comment on column desk_owner.is_school is 'False where the cash belongs to the holder of the parents'' money, as it does without a row.';

create table cash_deposit (
    id              uuid primary key,
    school_id       uuid not null,
    day             date not null,
    amount          bigint not null constraint cash_deposit_amount_positive check (amount > 0),
    needs_line      boolean not null,
    made_by         uuid not null,
    made_at         timestamptz not null,
    cancelled_by    uuid,
    cancelled_at    timestamptz
);
create index cash_deposit_of_school on cash_deposit (school_id, day) include (amount) where cancelled_at is null;
comment on table cash_deposit is 'One row is a sum of cash that was taken from a school''s desk to the bank.';
comment on column cash_deposit.needs_line is 'False where no statement will show it, as with cash of earlier years.';

alter table register_decision add column deposit_id uuid references cash_deposit;
create unique index register_decision_of_deposit on register_decision (deposit_id) where deposit_id is not null;
comment on column register_decision.deposit_id is 'The cash from the desk that this line has brought to the bank. Its outcome is notOurs.';
