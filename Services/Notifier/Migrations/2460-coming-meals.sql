create table coming_meals (
    child_id uuid primary key,
    periods jsonb not null,
    version bigint not null
);
comment on table coming_meals is 'What Canteen says is ordered for a child on the coming days, and what it costs his family.';
