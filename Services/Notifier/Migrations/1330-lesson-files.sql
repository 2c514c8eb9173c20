-- The identifiers and names of the files on a lesson's own homework.
alter table lesson_record add column files jsonb not null default '[]';
