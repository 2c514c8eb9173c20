-- revision 2
-- The lines of organisations' accounts, each with its movement: what a settlement adds up. One account's lines of a period are found
-- in two indexes alone.
create or replace view organisation_line as
select account_id as line_of, amount as moved, transfer_id as id, kind, purchase, made_at from organisation_entry
union all
select payee_id, amount, id, 'charge', purchase, decided_at from charge where payee_id is not null;
