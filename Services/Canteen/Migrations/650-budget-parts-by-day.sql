-- The few earlier days that stand in an accounting month are found without reading the whole month.
create index budget_part_of_school_day on budget_part (school_id, month, day);
drop index budget_part_of_school;
