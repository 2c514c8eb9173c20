create table sighting (
    child_id uuid not null,
    day date not null,
    class_id uuid not null,
    is_seen boolean not null,
    reported_at timestamptz not null,
    primary key (child_id, day, class_id)
);
create index sighting_of_class on sighting (day, class_id);
comment on table sighting is
    'From Journal: whether a teacher, a door list or a till has seen a pupil at school on a day. It is kept for 30 days.';
