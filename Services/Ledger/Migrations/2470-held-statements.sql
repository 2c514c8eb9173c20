-- By how much the incoming payments of its statement exceeded the bank's own total; null if they did not.
-- Until released_at only an accountant's decision credits such a payment.
alter table statement_payment add column excess bigint;
-- Whether that statement had the same document before.
alter table statement_payment add column is_repeat boolean not null default false;
-- Null where a statement with a sufficient total has released the payment.
alter table statement_payment add column released_by uuid;
alter table statement_payment add column released_at timestamptz;
create index statement_payment_held on statement_payment (school_id) where excess is not null and released_at is null;
