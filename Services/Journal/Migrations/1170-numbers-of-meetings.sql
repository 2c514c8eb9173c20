-- Which hour each number stood for on a day with entries, noted before the group's weekly hours changed (`MeetingNumbers`).
create table meeting_number (
    school_id uuid not null,
    group_id uuid not null,
    day date not null,
    number integer not null,
    starts_at time not null,
    primary key (school_id, group_id, day, number)
);
