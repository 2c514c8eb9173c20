create table opening_list (
    id             uuid primary key,
    school_id      uuid not null,
    loaded_by      uuid not null,
    loaded_at      timestamptz not null,
    day            date,                            -- of the former operator's act; null until the list is sent
    sent_at        timestamptz,
    is_confirmed   boolean,                         -- as Ledger has said; null while the list waits
    review_version bigint not null default 0,
    constraint opening_list_sent_with_day check ((day is null) = (sent_at is null))
);
create index opening_list_of_school on opening_list (school_id);
create unique index opening_list_one_draft on opening_list (school_id) where sent_at is null;
comment on table opening_list is 'One row is one list of the balances that pupils had in the school''s former system.';

create table opening_row (
    list_id        uuid not null references opening_list (id) on delete cascade,
    line           integer not null,
    person_id      uuid,                            -- null for a row that is set aside
    name           text not null,                   -- as written; empty for a row that has its pupil
    class_name     text not null,                   -- as written
    former_number  text,
    amount_kopecks bigint not null,                 -- below zero for a debt
    primary key (list_id, line),
    constraint opening_row_one_for_pupil unique (person_id, list_id)
);
comment on table opening_row is 'One row is one row of a list of opening balances, with the pupil whom it matches.';
