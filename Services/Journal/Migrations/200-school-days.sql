-- A school's days as they were last published, so that they are published again only when they differ.
create table school_days (
    school_id uuid primary key,
    days jsonb not null
);
