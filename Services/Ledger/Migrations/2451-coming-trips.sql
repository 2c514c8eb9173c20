-- Finds the coming trips of a school that closes.
create index trip_place_by_day on trip_place (from_on);
