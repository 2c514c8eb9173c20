-- Money that an overpaid provider has sent back stands among the orders to him, marked as paid, with the number and
-- day of his own order and without bank details.
alter table provider_order add column is_return boolean not null default false;
