-- The bank account that a statement's payment has reached, and its owner's INN; empty where the statement does not say.
alter table statement_payment
    add column payee_account text not null default '',
    add column payee_inn text not null default '';
