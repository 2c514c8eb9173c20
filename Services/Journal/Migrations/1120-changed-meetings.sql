-- The meetings of clubs and courses, which have the numbers from 15 on, are changed as lessons are.
alter table lesson_change drop constraint lesson_change_number,
    add constraint lesson_change_number check (held_number between 0 and 28);
