-- A teacher's lessons and groups that were given to another teacher from a day on.
create table load_handover (
    id uuid primary key,
    school_id uuid not null,
    from_person_id uuid not null,
    to_person_id uuid not null,
    -- The successor's first day and last; null while no return is known.
    from_on date not null,
    until_on date,
    group_ids uuid[] not null,
    offer_ids uuid[] not null,
    -- An offer names one teacher without dates, so it is changed when the first day comes and when the last is over.
    are_offers_moved boolean not null default false,
    made_by uuid not null,
    made_at timestamptz not null,
    undone_at timestamptz,
    constraint load_handover_has_two_teachers check (from_person_id <> to_person_id),
    constraint load_handover_ends_after_it_began check (until_on >= from_on)
);
create index load_handover_of_school on load_handover (school_id, from_on);

-- The rows of other tables that a handover has taken away or added, by which it is undone.
create table load_handover_row (
    handover_id uuid not null references load_handover,
    source text not null constraint load_handover_row_source check (source in ('lines', 'appointments', 'changes')),
    is_added boolean not null,
    content jsonb not null
);
create index load_handover_row_of_handover on load_handover_row (handover_id);
