alter table year_change
    -- The latest `YearChangeChanged` whose places Directory has, its version, and when it was heard of.
    add column plan jsonb,
    add column plan_version bigint not null default 0,
    add column heard_at timestamptz,
    -- Up to this day families are told of the new year.
    add column watched_until date,
    -- When their letters were last looked after; null while that is due.
    add column looked_at timestamptz;

-- The latest word of Journal ('results'), Canteen ('meals') or Ledger ('services') on a change of year.
create table new_year_source (
    change_id uuid not null,
    source text not null,
    version bigint not null,
    -- The version of the change that it answers; null for the results, which depend on none.
    change_version bigint,
    -- The new year's first school day, by the results.
    first_day date,
    primary key (change_id, source)
);

-- What that word says of one child, as a part of `NewYearNews`.
create table new_year_fact (
    change_id uuid not null,
    source text not null,
    child_id uuid not null,
    news jsonb not null,
    primary key (change_id, source, child_id)
);
create index new_year_fact_of_child on new_year_fact (child_id);

-- What a guardian's last letter about the new year said of a child; null: that the letter before holds no more.
create table new_year_letter (
    change_id uuid not null,
    person_id uuid not null,
    child_id uuid not null,
    news jsonb,
    -- Counts his letters.
    edition integer not null,
    told_at timestamptz not null,
    primary key (change_id, person_id, child_id)
);
create index new_year_letter_of_person on new_year_letter (person_id);
create index new_year_letter_of_child on new_year_letter (child_id);
