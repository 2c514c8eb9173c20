-- The summer's movement reads the decisions about one year.
create index pupil_order_of_year on pupil_order (school_id, year) where year is not null;
