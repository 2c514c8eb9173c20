-- A copy of the earlier version goes on serving after the migration. Rounds take over what it stores meanwhile.

-- False for a contract that it makes, until that is inherited.
alter table study_contract add column is_funding_known boolean not null default true;
alter table study_contract alter column is_funding_known set default false;
update study_contract c set is_funding_known = false
where payment = 'certificate' and closed_on is null and made_at > now() - interval '1 day'
    and not exists (select from contract_funding where contract_id = c.id);
create index study_contract_funding_unknown on study_contract (id) where not is_funding_known;

-- The number as it was taken into typed_certificate.
alter table child_certificate add column taken_number text;
update child_certificate c set taken_number = t.number from typed_certificate t where t.person_id = c.person_id and t.was_activated;
create index child_certificate_to_take on child_certificate (person_id) where number is distinct from taken_number;
