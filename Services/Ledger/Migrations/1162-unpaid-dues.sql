-- Every page with a balance reads what waits for money.
create index service_due_unpaid on service_due (account_id) where state = 'due';
