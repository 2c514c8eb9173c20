create table pickup_restriction (
    id uuid primary key,
    guardian_id uuid not null references person (id),
    child_id uuid not null references person (id),
    from_on date not null,
    until_on date,
    paper_kind text not null,
    paper_number text not null,
    paper_on date not null,
    entered_at timestamptz not null,
    entered_by uuid not null references person (id),
    lifted_by uuid references person (id),
    -- Set if it was lifted on the day of its entry or before it began, so that it never held.
    cancelled_at timestamptz,
    constraint pickup_restriction_days_in_order check (until_on >= from_on),
    constraint pickup_restriction_once exclude using gist (
        numrange(
            hashtextextended(guardian_id::text || child_id::text, 0), hashtextextended(guardian_id::text || child_id::text, 0), '[]') with &&,
        daterange(from_on, until_on, '[]') with &&) where (cancelled_at is null)
);
comment on table pickup_restriction is 'One row is the office''s entry that a parent, who keeps his other rights, may not take a child from school.';
create index pickup_restriction_of_child on pickup_restriction (child_id);
create index pickup_restriction_of_guardian on pickup_restriction (guardian_id);
