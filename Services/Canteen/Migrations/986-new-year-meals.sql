alter table meal_wish
    -- The budget paid for the meal on the order's first day, as far as was known when it was made.
    add column was_free boolean not null default false,
    -- For an order from before this column: a free meal that ended earlier has been paid for since, and ends no order.
    add column free_counts_from date default
        case when extract(month from current_date) between 6 and 8
            then make_date(extract(year from current_date)::integer, 5, 15) else current_date end,
    -- The scheduled change of year, and the coming class, for which a class's request was made ahead.
    add column prepared_in uuid,
    add column prepared_for uuid,
    -- The child does not come to that class after all, so the row does not count.
    add column is_dormant boolean not null default false;
alter table meal_wish alter column free_counts_from drop default;

alter table year_change
    -- The latest `YearChangeChanged`.
    add column plan jsonb,
    -- Up to this day, what it does to the children's meals is worked out again; null unless it is scheduled or applied.
    add column watched_until date,
    -- When that was last done; null while it is due.
    add column counted_at timestamptz,
    -- The `NewYearMealsChanged` that was last published.
    add column told jsonb;
