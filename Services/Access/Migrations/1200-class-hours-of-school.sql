-- A roll call reads one school's hours of a day.
create index class_hours_of_school on class_hours (school_id, day);
