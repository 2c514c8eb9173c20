create table act_decision (
    school_id uuid not null,
    month date not null,
    contract_id uuid not null,
    caterer_id uuid not null,
    decided_by uuid not null,
    decided_at timestamptz not null,
    primary key (school_id, month, contract_id, caterer_id)
);
comment on table act_decision is
    'One row is an accountant''s decision that a month''s act keeps the meals of days on which another caterer was admitted.';
comment on column act_decision.caterer_id is 'The caterer who was admitted on those days, while the contract''s own was not.';
comment on column supply_contract.caterer_id is
    'The caterer to whom the contract is linked; null for none. The link counts only while the school has an admission of him.';
