-- Each school's letterhead as Identity publishes it, for a leaver's certificate.
create table school_letterhead (
    school_id uuid primary key,
    letterhead jsonb not null,
    version bigint not null
);
