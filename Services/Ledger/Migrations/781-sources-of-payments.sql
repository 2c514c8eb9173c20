-- Each budget pays its part of an act apart, under its own budget classification code (КБК).

-- The payer's codes by what they pay for: 'federal', 'regional', 'municipal', 'compensation'.
alter table supply_party add column expense_codes jsonb not null default '{}';

-- Whose money a payment is; null where it was not said.
alter table supplier_payment add column fund text
    constraint supplier_payment_fund_known check (fund in ('federal', 'regional', 'municipal', 'accounts'));
