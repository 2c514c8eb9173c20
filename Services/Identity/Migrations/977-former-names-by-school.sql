-- The alphabetical book asks which of a school's pupils had another name.
create index former_name_by_school on former_name using gin (school_ids);
