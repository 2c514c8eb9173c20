create table shop_flow (
    shop text not null,
    -- the acquirer's ID of the payment or refund
    thing text not null,
    -- in Moscow
    day date not null,
    -- a payment less the commission; below zero for a refund
    amount bigint not null,
    primary key (shop, thing)
);
comment on table shop_flow is 'One row is one payment or refund of a shop, with what it adds to the acquirer''s transfers to the bank.';

-- `shop_flow` has all of a shop's payments and refunds from this day until this moment.
alter table card_comparison add column flows_from date, add column flows_until timestamptz;
