-- A school's change of year, as far as Journal has followed it.
create table year_change (
    id uuid primary key,
    school_id uuid not null,
    -- The school year that ends.
    year integer not null,
    -- Identity's epoch and version in one number.
    version bigint not null,
    -- Which application stands in the tables, and its day; null while none does.
    application integer,
    applied_on date,
    ended boolean not null default false,
    -- The last YearResultsChanged, and a digest of what it was counted from.
    told jsonb,
    counted_from text,
    constraint year_change_applied_on_a_day check ((application is null) = (applied_on is null))
);
create index year_change_of_school on year_change (school_id, year);

-- A school year that has closed by itself. Its parts stand in closed_period, signed by the school's identifier and no name.
create table closed_year (
    school_id uuid not null,
    year integer not null,
    closed_at timestamptz not null,
    -- Null where the calendar closed it.
    change_id uuid,
    -- The openings that it ended.
    openings uuid[] not null default '{}',
    is_archived boolean not null default false,
    primary key (school_id, year)
);

-- What a change of year has ended, and what was taken from its proposals: an undo finds it by these.
alter table timetable_line add column ended_by_change uuid, add column until_before_change date, add column taken_with_change uuid;
alter table study_group_teacher add column ended_by_change uuid, add column taken_with_change uuid;
alter table study_group add column taken_with_change uuid;
alter table study_group_member add column taken_with_change uuid;
alter table plan_use add column taken_with_change uuid;
-- The plan of the year before from which it was taken.
alter table lesson_plan add column copy_of uuid;

-- The school year whose timetable has named a line of an earlier year again. The change into that year does not end it.
alter table timetable_line add column named_for integer;

-- The classes whose proposals were taken.
create table new_class (
    change_id uuid not null references year_change,
    class_id uuid not null,
    primary key (change_id, class_id)
);

-- Whether a school's results of a year have changed is asked every few seconds while its change of year is open.
create index result_of_school_year on result (school_id, year) include (version) where part in ('year', 'final');
