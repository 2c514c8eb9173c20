-- The payer's code for field 20 of its payment orders for meal compensation; null where it has chosen none.
alter table supply_party add column income_code integer
    constraint supply_party_income_code_known check (income_code between 1 and 5);
