-- Where the day is held: a child's club may meet at another organisation than his school. Null in rows written before.
alter table class_day add column school_id uuid;
