-- A till's sale of a meal that a till had sold to the child that day, or that is a confirmed second portion.
create table repeated_meal (
    sale_id uuid not null,
    meal text not null,
    school_id uuid not null,
    day date not null,
    is_second_portion boolean not null,
    -- Who returned the meal, or said afterwards that it was a second portion.
    decided_by uuid,
    decided_at timestamptz,
    primary key (sale_id, meal)
);
create index repeated_meal_undecided on repeated_meal (school_id, day) where not is_second_portion and decided_at is null;
