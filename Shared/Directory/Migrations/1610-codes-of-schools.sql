alter table directory_school add column code text;
comment on column directory_school.code is 'The word by which lists and commands name the school; null from an older Identity.';
