-- What the month's days come to with all later corrections; null from a Canteen that does not say it.
alter table compensation add column owed bigint;

-- A further payout to a family whose listed months are all ordered or paid, and which corrections have given more since.
-- It gets its row with its order or its mark.
create table compensation_rest (
    id              uuid primary key,
    school_id       uuid not null,
    person_id       uuid not null,
    month           date not null,
    paid            bigint,
    paper           text,
    marked_by       uuid,
    marked_at       timestamptz
);
create index compensation_rest_of_school on compensation_rest (school_id);
create index compensation_rest_of_person on compensation_rest (person_id);
