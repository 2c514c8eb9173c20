alter table school add column placements jsonb;
comment on column school.placements is 'The municipalities of the school, with their days; null if municipality_id holds on all days.';
create index school_with_placements on school (id) where placements is not null;
