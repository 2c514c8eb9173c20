-- A municipality is a row among the schools: its staff hold their roles at it, and it has no classes, pupils or modules.
alter table school
    add column is_municipality boolean not null default false,
    add column municipality_id uuid references school (id),
    add constraint school_municipality_lies_in_none check (not is_municipality or municipality_id is null);
create index school_by_municipality on school (municipality_id) where municipality_id is not null;
