alter table cash_deposit add column holder jsonb, add column is_to_school boolean not null default false;
comment on column cash_deposit.holder is
    'The caterer or agent between whom and the school the cash has passed, as he was then. Null if it went to its owner''s account.';
comment on column cash_deposit.is_to_school is
    'True if the holder''s cash went to the school''s bank account, and false if the school''s cash went to the holder''s.';
