-- A municipality is a row among the schools: its staff hold their roles at it.
alter table directory_school
    add column is_municipality boolean not null default false,
    add column municipality_id uuid;
create index directory_school_municipality on directory_school (municipality_id) where municipality_id is not null;
