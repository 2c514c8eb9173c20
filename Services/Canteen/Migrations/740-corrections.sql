-- Ledger's correcting entries about sales. The categories' parts of them are in budget_part.
create table known_correction (
    correction_id   uuid primary key,
    charge_id       uuid not null,
    sale_id         uuid not null references sale (id) on delete cascade,
    month           date not null,
    posted_at       timestamptz not null,
    budget_kopecks  bigint not null,                -- what the budget pays in addition; below zero what it got back
    subsidy_kopecks bigint not null                 -- the same of subsidies
);
create index known_correction_of_sale on known_correction (sale_id);

-- A correction may take a meal from one category and give it to another.
alter table budget_part drop constraint budget_part_pkey, add primary key (movement_id, meal, category_id);

-- The lines of its sale that a refund gave back (`RefundedLine`), and what of it went to subsidies.
alter table known_refund add column lines jsonb, add column subsidy_kopecks bigint not null default 0;
