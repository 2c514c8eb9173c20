-- A school's change of year, as far as Access has followed it (MV-11).
create table year_change (
    id uuid primary key,
    school_id uuid not null,
    state text not null,
    times_applied integer not null,
    day date,
    version bigint not null
);
create index year_change_of_school on year_change (school_id);

-- The change of year that has last carried the permission into its pupil's class.
alter table leave_permission add column year_change_id uuid;

-- A school's export reads its returned loans too.
create index library_loan_ever_of_school on library_loan (school_id, id);
