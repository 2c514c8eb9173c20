-- False while a lesson has only what was entered before it began.
alter table lesson_record add column was_held boolean not null default true;
