-- From a day on, a class learns in another shift. Before its first change it learns in the shift of class_shift.
create table shift_change (
    school_id uuid not null,
    class_id uuid not null,
    from_on date not null,
    shift integer not null constraint shift_change_shift check (shift between 1 and 3),
    primary key (school_id, class_id, from_on)
);

-- The shift of some classes on some weekdays between two dates, with bells of their own where they have any.
create table class_hours (
    id uuid primary key,
    school_id uuid not null,
    -- Of the rows that hold for a class on a day, that with the highest position counts.
    position integer not null,
    class_ids uuid[] not null,
    -- 1 for Monday; empty for every day.
    weekdays integer[] not null,
    from_on date not null,
    until_on date,
    shift integer not null constraint class_hours_shift check (shift between 1 and 3),
    -- A list of BellTime; a lesson that it does not name follows the shift's bell.
    bells jsonb not null,
    constraint class_hours_in_order check (from_on <= until_on)
);
create index class_hours_of_school on class_hours (school_id);
