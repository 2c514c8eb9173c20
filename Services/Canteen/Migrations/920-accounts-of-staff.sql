-- The accountant's list of staff joins their names with these. Null until Ledger has sent the account again.
alter table account_hint add column school_id uuid, add column account_number text;
create index account_hint_of_school on account_hint (school_id);
