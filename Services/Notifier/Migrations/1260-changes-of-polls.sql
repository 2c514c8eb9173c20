-- `addendum` is the note that staff add to an open poll. `wording` grows whenever its question or options change.
alter table poll add column addendum text not null default '', add column wording integer not null default 1;

-- The pupils to none of whose parents the latest reminder of a question could be sent.
create table question_unreached (
    announcement_id uuid not null references question on delete cascade,
    child_id uuid not null,
    primary key (announcement_id, child_id)
);
create index question_unreached_of_child on question_unreached (child_id);
