-- Whom the school's management has named to lead a trip or a parents' evening; null while its author leads it.
alter table question add column led_by uuid;
create index question_of_leader on question (led_by) where led_by is not null;
