alter table told_month add column settled_sums jsonb, add column settled_until timestamptz,
    add constraint told_month_settled_whole check ((settled_sums is null) = (settled_until is null));
comment on column told_month.settled_sums is
    'The sums of the movements made before settled_until, to which the next count adds later ones; null before the first such count.';
