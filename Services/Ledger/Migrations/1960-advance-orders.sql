-- Whether the month that the payment names was open when it was recorded. Its order is then worded as an advance, for good.
alter table supplier_payment add column is_advance boolean not null default false;
