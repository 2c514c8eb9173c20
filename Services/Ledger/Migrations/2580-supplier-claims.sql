alter table supply_contract add column claims jsonb, add column claims_counted_at timestamptz;
comment on column supply_contract.claims is
    'The last count of what the supplier and other holders of the parents'' money claim of each other, before orders. For his overview.';
