-- The month's rows of cash_share as one sum for each day; null if a version without them has closed it.
alter table closed_month add column cash_shares jsonb;
