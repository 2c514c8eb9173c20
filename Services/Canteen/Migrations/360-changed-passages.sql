-- One row for each passage, so that one that is taken back leaves the others of its day. Rows from before name no real passage.
alter table gate_day drop constraint gate_day_pkey,
    add column passage_id uuid not null default gen_random_uuid() primary key,
    add column version bigint not null default 0,
    add column ended boolean not null default false;
create index gate_day_of_school on gate_day (school_id, day, person_id);
