-- For those who ask who has been in a school's classes.
create index directory_past_class_school on directory_past_class (school_id);
