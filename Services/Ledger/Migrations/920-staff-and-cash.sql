-- A member of staff has an account like a pupil's. It follows his roles, so its pupil_version stays 0.
alter table meals_account
    add column is_staff boolean not null default false,
    add column rights_version bigint not null default 0;    -- of RightsChanged, with its owner's epoch

-- Sales for cash touch no account, and the supplier has their money already: they have books of their own.
-- One row is both entries: its amount leaves the buyers and reaches the supplier's drawer. An undoing goes back.
create table cash_movement (
    sale_id         uuid not null,
    source          text not null,
    target          text not null,
    school_id       uuid not null references school_books (school_id),
    amount          bigint not null constraint cash_movement_amount_positive check (amount > 0),
    day             date not null,                  -- of the sale
    month           date not null,                  -- the accounting month: the sale's, or the first open one
    what            text not null,
    portions        jsonb,
    made_at         timestamptz not null,
    primary key (sale_id, source),
    constraint cash_movement_way_known check ((source, target) in (('buyers', 'drawer'), ('drawer', 'buyers')))
);
create index cash_movement_of_month on cash_movement (school_id, month, day);
create trigger cash_movement_never_changes before update or delete or truncate on cash_movement
    for each statement execute function refuse_change();

alter table booked_day add column cash bigint;               -- null: summed up before cash was booked
