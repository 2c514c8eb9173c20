-- The substitutes who were absent themselves, each with the teacher who holds the lesson instead; null if there are none.
alter table lesson_change add column reliefs jsonb;
