-- A document that Canteen has deleted is nobody's. Its row stays for its version, so that a late event does not bring it back.
alter table meal_entitlement alter column person_id drop not null;
update meal_entitlement set person_id = null where ended;
