alter table absence_note
    -- The last day of its writer's rights, where that is before the note's own last day.
    add column lapses_after date,
    -- The last day for which a teacher has recorded the same absence himself. Those days do not depend on the writer's rights.
    add column recorded_until date;
create index absence_note_of_writer on absence_note (written_by);
