-- The school's account that bears the debts it writes off.
alter table account drop constraint account_kind_known;
alter table account add constraint account_kind_known check (kind in (
    'meals', 'subsidy', 'supplier', 'cashDesk', 'acquiring', 'terminal', 'bankRegister', 'payouts', 'municipality',
    'provider', 'writeOffs'));

-- The correcting entry by which an unpaid month of a contract was written off. Such a month is not owed anew.
alter table service_due add column write_off_id uuid;
