create table town_year (
    municipality_id uuid not null,
    year integer not null,
    version integer not null,
    dates jsonb not null,
    withdrawn jsonb not null,
    primary key (municipality_id, year)
);
comment on table town_year is 'One row is the terms and holidays that a municipality offers its schools for a school year.';
comment on column town_year.year is 'The calendar year in which the school year begins.';
comment on column town_year.version is 'It grows with every change of the dates, which asks the schools again.';
comment on column town_year.dates is 'The terms, the holidays within terms and the special days, as `YearDates` encodes them.';
comment on column town_year.withdrawn is 'The holidays and special days that earlier versions had and this one lacks, in the same form.';

create table town_year_answer (
    school_id uuid not null,
    municipality_id uuid not null,
    year integer not null,
    version integer not null,
    answered_on date not null,
    primary key (school_id, municipality_id, year)
);
comment on table town_year_answer is
    'One row is the latest version of a municipality''s school year that a school has taken over, wholly or in part, or has declined.';
