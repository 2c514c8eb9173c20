-- Passages are worked out from a person's readings, so these keep all that decides.
-- Of a reading that counts towards a passage: the direction that its device named or stands for, or 'unknown'. Null for all others, and for
-- readings from before, whose passages stay as they are.
alter table reading add column direction text constraint reading_direction_known check (direction in ('entered', 'left', 'unknown')),
    add column is_time_repaired boolean not null default false;

drop index reading_of_person, passage_of_person;
create index reading_of_person on reading (person_id, occurred_at) where person_id is not null;
create index passage_of_person on passage (person_id, day, occurred_at);
