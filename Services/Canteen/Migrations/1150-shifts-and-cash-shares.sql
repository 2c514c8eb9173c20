-- The family's share of a sale that was paid in cash while the budget paid the rest; null for any other sale.
alter table sale
    add column cash_kopecks bigint,
    add column cash_parts jsonb,
    add column cash_returned_at timestamptz;
create index sale_with_cash on sale (id) where cash_kopecks > 0;

-- Each count of a drawer. The first one of a shift closes it, and later ones correct it.
-- drawer_count goes on holding a cashier's latest count of the day, for copies of the service that know no shifts.
create table shift_count (
    place bigint generated always as identity primary key,
    shift_id uuid not null,
    school_id uuid not null,
    day date not null,
    counted_by uuid not null,
    float_kopecks bigint not null,
    counted_kopecks bigint not null,
    handed_in_kopecks bigint not null,
    counted_at timestamptz not null,
    constraint shift_count_sums_possible check (float_kopecks >= 0 and handed_in_kopecks between 0 and counted_kopecks)
);
create index shift_count_of_school on shift_count (school_id, day);

-- A sale that one cashier made or undid without the network, and another one's session sent.
create table relayed_sale (
    sale_id uuid not null,
    sent_by uuid not null,
    primary key (sale_id, sent_by)
);
