create table lost_period (
    starts_at timestamptz not null,
    ends_at timestamptz primary key
);
comment on table lost_period is
    'One row is a time whose readings may be lost, because the database was restored or went back.';

create table silent_school_day (
    school_id uuid not null,
    day date not null,
    primary key (day, school_id)
);
comment on table silent_school_day is
    'One row is a day on which all entrances of a school were silent at once while pupils were expected.';
