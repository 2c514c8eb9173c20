-- A payee's shop at the acquirer. The installation's own shop is in its configuration, not here. A row stays when no
-- school names it any more: its payments are still asked about and refunded.
create table card_shop (
    number          text primary key,
    sealed_secret   bytea not null,                 -- with secrets.key, for this number
    changed_at      timestamptz not null
);

-- What the acquirer last said of a shop, the installation's too.
create table shop_standing (
    shop                text primary key,
    is_accepted         boolean not null,           -- its secret; without that the rest is not known
    is_enabled          boolean not null,
    is_test             boolean not null,
    takes_sbp           boolean not null,
    makes_receipts      boolean not null,
    makes_own_receipts  boolean not null,
    inn                 text,
    asked_at            timestamptz not null
);

-- The shop that takes a school's new payments; without a row it is the installation's.
create table school_shop (
    school_id       uuid primary key references school_books (school_id),
    shop            text not null references card_shop (number)
);

-- The number of the shop that took it. Null in rows of versions that knew only the installation's.
alter table card_payment add column shop text;
-- One payment for several children has a row for each. All name the first, whose id the acquirer is told, and all have
-- the same acquirer_id. Null in a payment for one child.
alter table card_payment add column order_id uuid references card_payment (id) deferrable initially deferred;
-- Asked for through СБП; once it is paid, whether it came that way.
alter table card_payment add column by_sbp boolean not null default false;
alter table card_payment add column is_test boolean not null default false;
-- A copy that knows neither shops, СБП nor shared payments would ask the wrong shop for the wrong sum. It counts a
-- question in `asks` alone before it asks, and so fails on the rows that have this second count.
alter table card_payment add column knowing_asks integer
    constraint card_payment_asked_knowingly check (knowing_asks = asks);

create unique index card_payment_acquirer_once_an_order on card_payment (acquirer_id)
    where acquirer_id is not null and (order_id is null or order_id = id);
create index card_payment_of_acquirer on card_payment (acquirer_id) where acquirer_id is not null;
create index card_payment_of_order on card_payment (order_id) where order_id is not null;
drop index card_payment_acquirer_once;
