-- Finds what a school's statements have brought for pupils of other schools.
create index statement_payment_of_school on statement_payment (school_id);

-- The school whose accountant brought a register. A day on which nothing was paid has no line to tell it.
alter table register_day add column school_id uuid;
