-- A school's accounts. None of these columns changes with a charge, so its update of the account still touches no index.
create index meals_account_of_school on meals_account (school_id);
create index account_of_organisation on account (school_id) where person_id is null;
create index account_of_person on account (person_id) where person_id is not null;

-- What a supplier or provider was paid in a period: the settlement, and the days that are published. Both indexes of charges hold
-- all that a settlement adds up, because the rows of one school lie among those of all others.
create index charge_of_payee on charge (payee_id, decided_at) include (amount, purchase) where payee_id is not null;
drop index charge_place_unique;
create unique index charge_place_unique on charge (account_id, position) include (decided_at, amount) where payee_id is not null;
-- An index answers by itself only for pages that have been vacuumed; by default a fifth of the table would wait for that.
alter table charge set (autovacuum_vacuum_insert_scale_factor = 0.01);
create index entry_of_organisation on entry (account_id) include (transfer_id, amount) where position is null;
create index transfer_of_account on transfer (account_id, made_at);
create index transfer_of_other_account on transfer (other_id, made_at) where other_id is not null;

-- The export of one child.
create index charge_without_account on charge (person_id) where account_id is null and person_id is not null;
create index cash_out_of_account on cash_out (account_id, asked_at);
create index card_payment_of_person on card_payment (person_id);
