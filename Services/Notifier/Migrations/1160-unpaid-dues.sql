-- What waits for money on a child's account, as Ledger says it.
create table child_dues (
    child_id    uuid primary key,
    dues        jsonb not null,
    version     bigint not null
);
