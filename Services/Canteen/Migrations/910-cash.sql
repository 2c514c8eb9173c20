-- What was sold for cash. It stands apart from `sale`, so that no account is charged for it and no paper of a budget counts it.
create table cash_sale (
    id uuid primary key,
    school_id uuid not null,
    till_id uuid references till,
    till_name text not null,
    -- Null for a buyer without a card.
    person_id uuid,
    -- The first meal in it, or 'buffet'.
    meal text not null,
    amount_kopecks bigint not null constraint cash_sale_amount_positive check (amount_kopecks > 0),
    items jsonb not null,
    portions jsonb not null,
    -- What was asked for, to tell a repeat from another sale under the same id.
    basket jsonb not null,
    sold_by uuid not null,
    sold_at timestamptz not null,
    day date not null,
    is_offline boolean not null,
    received_at timestamptz not null,
    undone_because text,
    -- When the money left the drawer, and when we heard of it: without the network these differ.
    undone_at timestamptz,
    undoing_received_at timestamptz
);
create index cash_sale_of_school on cash_sale (school_id, day);
create index cash_sale_of_person on cash_sale (person_id, day) where person_id is not null;
create index cash_sale_of_cashier on cash_sale (sold_by, sold_at);

-- What a cashier counted in her drawer at the end of a day's shift.
create table drawer_count (
    school_id uuid not null,
    day date not null,
    counted_by uuid not null,
    -- The change with which the shift began.
    float_kopecks bigint not null constraint drawer_float_not_negative check (float_kopecks >= 0),
    counted_kopecks bigint not null constraint drawer_counted_not_negative check (counted_kopecks >= 0),
    counted_at timestamptz not null,
    primary key (school_id, day, counted_by)
);

-- The day's cash sales in Ledger's books; null while Ledger does not say it.
alter table booked_day add column cash_kopecks bigint;
