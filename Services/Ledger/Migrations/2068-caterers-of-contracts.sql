alter table supply_contract add column caterer_id uuid;
comment on column supply_contract.caterer_id is 'The caterer to whom the director has linked the contract; null for none.';
create index supply_contract_of_caterer on supply_contract (caterer_id) where caterer_id is not null;
