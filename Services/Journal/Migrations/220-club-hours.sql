-- When a club meets each week. A row holds from its day until the group's next row; an empty list means that it does not meet.
-- Modular courses and programmes keep their hours in course_offer and programme_time.
create table club_hours (
    group_id uuid not null,
    from_on date not null,
    times jsonb not null,
    room text,
    primary key (group_id, from_on)
);
