-- Of a part of a day: the first and the last lesson that is missed; null from the morning and to the end.
alter table absence_note add column first_lesson integer, add column last_lesson integer;
