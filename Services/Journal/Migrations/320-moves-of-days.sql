-- The moved lessons that a day was last published with; null when it had none.
alter table class_day add column moves jsonb;
