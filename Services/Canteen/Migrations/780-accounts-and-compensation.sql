-- What makes an account's row of the meal sheet add up; null where a Ledger before 0.5.0 told the month.
alter table month_account add column opening_kopecks bigint, add column transferred_kopecks bigint;

-- Each child's sum on a closed month's list of compensation, as Ledger was told to pay it.
create table compensation_due (
    id uuid primary key,
    school_id uuid not null,
    month date not null,
    person_id uuid not null,
    amount_kopecks bigint not null,
    version bigint not null default 1,
    unique (school_id, month, person_id)
);
create index compensation_due_of_person on compensation_due (person_id);
