-- The API reads a school's lessons day by day, and its results in the order of their identifiers.
create index lesson_of_school on lesson (school_id, day);
create index result_of_school_by_id on result (school_id, year, id) where not ended;
