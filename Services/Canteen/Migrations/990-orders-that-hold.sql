-- The days on which the kitchen passes over what a guardian said of a child's meals, because his rights had ended. Both ends are
-- included. They begin and end with days that were still open for ordering, so a day that was cooked never changes.
create table lapsed_giver (
    person_id uuid not null,
    giver_id uuid not null,
    from_on date not null,
    -- Null while his rights are ended.
    until_on date,
    -- His last day with rights.
    rights_until date not null,
    primary key (person_id, giver_id, from_on)
);
create index lapsed_giver_of_giver on lapsed_giver (giver_id);

-- A row of `meal_wish` whose place was taken by another member of the family, or by an order at another school.
create table replaced_wish (
    person_id uuid not null,
    school_id uuid not null,
    meal text not null,
    side text not null,
    from_on date not null,
    is_standing boolean not null,
    is_wanted boolean not null,
    said_by uuid not null,
    said_at timestamptz not null,
    was_free boolean not null,
    free_counts_from date,
    -- The row counts on the days on which this person's words do not. Null: it was replaced at another school, and counts at its own.
    replaced_by uuid,
    primary key (person_id, meal, side, is_standing, from_on, school_id, said_by)
);

alter table absence_note
    -- The meals that were last published for the note.
    add column told_meals jsonb,
    -- How often they were published without a change of the note; `MealsCancelled` adds it to the note's version.
    add column times_retold integer not null default 0;
