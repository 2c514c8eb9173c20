create table coming_meals (
    person_id uuid primary key,
    periods jsonb not null,
    version bigint not null
);
comment on table coming_meals is 'The coming ordered meals of a child and the family''s share of them, as they were last published.';

-- Rows are only added and deleted, so nobody who orders waits for the job that works them off.
create table stale_order (
    id uuid primary key default gen_random_uuid(),
    school_id uuid not null,
    -- null: all pupils of the school
    person_id uuid,
    due_at timestamptz not null default now()
);
create index stale_order_of_school on stale_order (school_id, due_at);
create index stale_order_of_person on stale_order (person_id);
comment on table stale_order is 'The pupils and schools whose coming meals are to be worked out anew, and when.';

insert into stale_order (school_id) select distinct school_id from menu;
