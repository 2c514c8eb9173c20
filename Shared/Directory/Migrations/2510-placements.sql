alter table directory_school add column placements jsonb;
comment on column directory_school.placements is
    'The municipalities of the school, with their days; null if municipality_id holds on all days.';
create index directory_school_placements on directory_school using gin (placements jsonb_path_ops) where placements is not null;
