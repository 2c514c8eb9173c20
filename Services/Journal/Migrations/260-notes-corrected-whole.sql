alter table absence_note
    -- When it was first sent; written_at moves with every correction. Null for notes of earlier versions.
    add column sent_at timestamptz,
    -- Canteen's answer: the days whose meals were cancelled, and those for which the note came too late.
    add column meals_cancelled_on date[],
    add column meals_cooked_on date[],
    add column meals_version bigint;

-- The note whose confirmation gave this absence its reason.
alter table attendance add column note_id uuid;
