-- The days of each period at home that a pupil's family is taken to know. A new calendar is compared with them.
create table home_days_told (
    child_id uuid not null,
    period_id uuid not null,
    school_id uuid not null,
    kind text not null,
    first_on date not null,
    last_on date not null,
    -- The notice that told them last; null where they were no news.
    notice_id uuid,
    primary key (child_id, period_id)
);
create index home_days_told_of_school on home_days_told (school_id);
