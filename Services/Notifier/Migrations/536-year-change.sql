-- A school's change of year, as far as Notifier has followed it (MV-11).
create table year_change (
    id uuid primary key,
    school_id uuid not null,
    is_applied boolean not null,
    times_applied integer not null,
    version bigint not null
);
create index year_change_of_school on year_change (school_id);

-- An announcement or a staff notice that was said to a class on one side of a change of year.
create table class_word (
    change_id uuid not null references year_change,
    id uuid not null,
    is_announcement boolean not null,
    -- It was said while the change was applied.
    is_of_new_classes boolean not null,
    -- Whom it reaches while the school is on that side.
    audiences text[] not null,
    primary key (change_id, id)
);

-- The audiences that its author chose; null while they are those of `audiences`.
alter table announcement add column said_to text[];
