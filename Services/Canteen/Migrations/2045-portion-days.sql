create table portion_day (
    school_id uuid not null,
    day date not null,
    state text not null constraint portion_day_state_known check (state in ('counted', 'noMenu', 'dayOff')),
    meals jsonb not null,
    diets jsonb not null,
    closes_at timestamptz,
    counted_at timestamptz not null,
    primary key (school_id, day)
);
create index portion_day_by_day on portion_day (day);
comment on table portion_day is 'One row is the count of a school''s portions on one day, for its municipality and its caterer.';
comment on column portion_day.meals is 'The ordered portions of each meal and of its dishes.';
comment on column portion_day.diets is 'How many eaters have each diet. It names nobody, and is emptied once the day has passed.';
comment on column portion_day.closes_at is 'When ordering closes for the last shift; null unless the state is counted.';
