-- A grade may have a term of its own with the name and the first day of the common one.
alter table term drop constraint term_name_once, add constraint term_name_once unique (school_id, name, starts_on, grades);
