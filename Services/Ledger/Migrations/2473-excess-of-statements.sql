-- When its statement, which exceeded the bank's own total, was last loaded. The payments of one loading share it.
alter table statement_payment add column held_at timestamptz;
create index statement_payment_with_excess on statement_payment (school_id) where excess is not null;
create index statement_payment_held_together on statement_payment (held_at) where excess is not null;
