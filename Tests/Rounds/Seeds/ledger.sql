select put_directory();
select put('account', 'id', own(3)::text, 'kind', 'supplier'), put('account', 'kind', 'meals', 'person_id', own()::text);
select put('school_books', 'supplier_id', own(3)::text, 'time_zone', 'Europe/Moscow');
select put('meals_account', 'supplier_id', own(3)::text, 'time_zone', 'Europe/Moscow', 'is_open', 'true', 'balance', '1000');

-- round AccrueSubsidies fails in subsidy
-- served: balance = 700 from subsidy where id = own(2)
select put('account', 'id', own(2)::text, 'kind', 'subsidy', 'person_id', own()::text);
select put('subsidy', 'id', own(2)::text, 'amount', '700', 'every', 'schoolDay', 'pays_for', 'any', 'starts_on', '2026-11-27',
    'accrued_through', '2026-11-26', 'valid_until', '2026-12-31');

-- round AccrueSubsidies fails in subsidy_review
-- served: count(*) = 0 from subsidy_review where subsidy_id = own()
select put('subsidy_review');

-- round PublishNewYearServices fails in year_change
-- served: coalesce(told ->> 'version' = '1', false) from year_change where id = own()
select put('year_change', 'watched_until', '2199-01-01',
    'plan', jsonb_build_object('changeID', own(), 'version', 1, 'schoolID', own(), 'year', 2026,
    'state', 'applied', 'timesApplied', 1, 'day', '2026-11-27', 'classes', '[]'::jsonb, 'pupils', '[]'::jsonb,
    'ended', false)::text);

-- round ChargeSubscriptions fails in service_due
-- served: balance = 700 from meals_account where person_id = own()
select put('account', 'id', own(2)::text, 'kind', 'provider'), put('provider', 'account_id', own(2)::text);
select put('paid_service', 'provider_id', own(2)::text, 'rhythm', 'month'), put('service_price', 'amount', '300'), put('subscription');
select put('service_due', 'period', '2026-11', 'first_on', '2026-11-01', 'last_on', '2026-11-30', 'amount', '300');

-- round LapseCashOuts fails in cash_out
-- served: held = 0 from meals_account where person_id = own()
select put('directory_guardianship', 'guardian_id', own(2)::text, 'until_on', '2020-01-15');
select put('cash_out', 'amount', '300', 'way', 'cashDesk', 'asked_by', own(2)::text);
update meals_account set held = 300 where person_id = own();

-- round AskAboutPayments fails in card_payment
-- served: asks > 0 from card_payment where id = own()
select put('card_payment', 'state', 'open', 'acquirer_id', own()::text, 'ask_at', '2020-01-15');

-- round TopUpAutomatically fails in auto_top_up
-- served: state = 'ended' from auto_top_up where id = own()
select put('auto_top_up', 'state', 'active', 'check_at', '2020-01-15');

-- round TopUpAutomatically fails in auto_debit
-- served: state = 'dropped' from auto_debit where id = own()
select put('auto_top_up', 'state', 'ended', 'ended_at', '2020-01-15');
select put('auto_debit', 'state', 'announced', 'next_at', '2020-01-15');

-- round OffsetAdvances fails in card_advance
-- served: count(*) = 0 from card_advance where payment_id = own()
select put('card_payment', 'state', 'open', 'acquirer_id', own()::text, 'ask_at', '2020-01-15');
select put('card_advance', 'receipt', '{"email": "payer@school.test", "line": "", "taxSystem": 1, "vat": 1}');

-- round PayContracts fails in funding
-- served: next_on is null and version = 2 from funding where contract_id = own()
select put('funding', 'state', 'reserved', 'register_id', own()::text, 'year', '2026', 'parents_part', '0', 'next_on', '2026-11-01');

-- round PublishCertificates fails in certificate_register
-- served: version = 1 from certificate_register where register_id = own()
select put('certificate_register', 'version', '0');

-- round PublishCertificates fails in certificate_account
-- served: school_id is not null from certificate_account where person_id = own()
select put('certificate_account');

-- round PublishMealMonths fails in told_month
-- served: version = 1 from told_month where school_id = own()
select put('charge', 'state', 'accepted', 'payee_id', own(3)::text, 'amount', '300', 'decided_at', '2026-11-26 12:00+03',
    'business_on', '2026-11-26', 'month', '2026-11-01', 'purchase', 'personal');

-- round CountSupplierBalances fails in supply_contract
-- served: claims_counted_at is not null from supply_contract where school_id = own()
select put('supply_contract', 'caterer_id', own(4)::text), put('money_holder', 'kind', 'supplier');

-- round PublishBookedDays fails in booked_day
-- served: amount = 300 and version = 1 from booked_day where school_id = own()
select put('charge', 'state', 'accepted', 'payee_id', own(3)::text, 'amount', '300', 'decided_at', '2026-11-26 12:00+03');

-- round ListBookedCharges fails in booked_day
-- served: listed_until is not null from booked_day where id = own()
select put('booked_day');
