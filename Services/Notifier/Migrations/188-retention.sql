-- Notices past their term are found without reading the others.
create index notice_of_day on notice (day);
