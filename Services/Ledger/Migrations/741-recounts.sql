-- A correction may take a meal from one category and give it to another.
alter table budget_part drop constraint budget_part_pkey, add primary key (movement_id, meal, category_id);

-- The lines of its charge that a refund gives back (`RefundedLine`); null where it names none.
alter table refund_request add column lines jsonb;

-- Accounts whose meals were found to differ from what is owed when a document or a category changed.
create table account_to_recount (
    school_id   uuid not null,                      -- that served the meals
    account_id  uuid not null,
    first_day   date not null,
    primary key (school_id, account_id)
);
create index account_to_recount_of_account on account_to_recount (account_id);
