-- Ledger's automatic top-ups that wait for their payers' confirmation. A row names nobody once its wait is over.
create table paused_top_up (
    id          uuid primary key,
    child_id    uuid,
    payer_id    uuid,
    version     bigint not null
);
create index paused_top_up_of_child on paused_top_up (child_id);
create index paused_top_up_of_payer on paused_top_up (payer_id);
