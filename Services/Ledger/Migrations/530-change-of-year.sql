-- The change of year, and what ends with a pupil who leaves (MV-12, MV-13).

-- His first day away. It says something only while the account is closed, and is null for one that an earlier release closed.
alter table meals_account add column left_on date;

alter table subscription
    -- The change of year that took the pupil out of the service's audience.
    add column ended_by_change uuid,
    -- It goes on as soon as the account is open: he has left and that may be taken back, or the change is undone.
    add column may_resume boolean not null default false,
    add column resumed_at timestamptz;
create index subscription_to_resume on subscription (ended_at) where may_resume;
create index subscription_of_change on subscription (ended_by_change) where ended_by_change is not null;

-- How far a school's change of year has been followed.
create table year_change (
    id               uuid primary key,
    school_id        uuid not null,
    year             integer not null,                  -- the one that ends
    version          bigint not null default 0,         -- with its owner's epoch
    is_pending       boolean not null default false,    -- begun or undone, and not applied
    day              date,
    application      integer not null default 0,        -- which application is carried out here; 0: none
    first_applied_at timestamptz                        -- what staff entered later speaks of the new classes
);
create index year_change_of_school on year_change (school_id, year);

-- A paid service of named classes that followed their pupils. The row stays after an undo if staff have named other classes since.
create table carried_service (
    change_id       uuid not null references year_change,
    service_id      uuid not null references paid_service,
    classes_before  uuid[] not null,
    classes_after   uuid[] not null,
    until_before    date,
    until_after     date,
    primary key (change_id, service_id)
);
