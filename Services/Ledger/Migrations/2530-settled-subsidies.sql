alter table told_month add column settled_subsidies jsonb, add column subsidies_until timestamptz;
comment on column told_month.settled_subsidies is 'What subsidies paid for the meals of each day, in the movements before subsidies_until.';
comment on column told_month.subsidies_until is 'settled_subsidies belongs to settled_sums only while this equals settled_until.';
