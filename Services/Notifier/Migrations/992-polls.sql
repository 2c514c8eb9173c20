-- A poll (PO-4): a question whose announcement's title is what is asked. Its deadline is its question's.
create table poll (
    announcement_id uuid primary key references question on delete cascade,
    details text not null,
    options text[] not null,
    allows_several boolean not null,
    is_anonymous boolean not null,
    -- All that is kept of anonymous answers: their number, and a total for each option. Both lie in this one row,
    -- which every answer rewrites whole, so no order, transaction number or time belongs to an option.
    answers integer not null default 0,
    totals integer[] not null,
    -- The anonymous poll is over, and who answered is forgotten.
    is_sealed boolean not null default false
);
create index poll_to_seal on poll (announcement_id) where is_anonymous and not is_sealed;

-- The answers of a named poll: one for a child, by the parent who gave it last.
create table poll_answer (
    poll_id uuid not null references poll on delete cascade,
    child_id uuid not null,
    -- Places in the poll's options, from 0.
    chosen integer[] not null,
    answered_by uuid not null,
    answered_at timestamptz not null,
    primary key (poll_id, child_id)
);
create index poll_answer_of_child on poll_answer (child_id);
