-- How far a school's change of year has been followed (MV-12). The standing requests that it writes into `meal_wish` have its id in `said_by`.
create table year_change (
    id uuid primary key,
    school_id uuid not null,
    -- With its owner's epoch.
    version bigint not null default 0,
    -- Which application is carried out here; 0: none.
    application integer not null default 0,
    -- The first day in the new classes, while it is applied.
    day date,
    -- A ration that was chosen later is for the new classes.
    first_applied_at timestamptz,
    -- Since when the kitchen is content with it.
    checked_at timestamptz
);
create index year_change_of_school on year_change (school_id, day);

-- A class's ration that the change replaced; null: it had no row. The row stays after an undo if somebody has chosen another one since.
create table carried_ration (
    change_id uuid not null references year_change,
    class_id uuid not null,
    ration_before text,
    shift_before text,
    ration_after text,
    shift_after text,
    -- As the class's row had them; the row that the change makes has its id, and the moment before it.
    set_by uuid not null,
    set_at timestamptz not null,
    primary key (change_id, class_id)
);

-- A child's own ration that was for his former grade.
create table outgrown_ration (
    change_id uuid not null references year_change,
    person_id uuid not null,
    ration text not null,
    set_by uuid not null,
    set_at timestamptz not null,
    primary key (change_id, person_id)
);
create index outgrown_ration_of_person on outgrown_ration (person_id);
