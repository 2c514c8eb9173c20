create table school_attendance (
    school_id uuid not null,
    day date not null,
    pupils integer,
    expected integer not null,
    recorded integer not null,
    present integer not null,
    ill integer not null,
    classes_at_home integer not null,
    counted_at timestamptz not null,
    primary key (school_id, day),
    constraint school_attendance_parts_fit check (present <= recorded and recorded <= expected and expected <= pupils and ill <= pupils)
);
comment on table school_attendance is 'One row is the attendance of a municipality''s school on a day, as it was counted last.';
comment on column school_attendance.pupils is
    'The pupils who have a school day, at school or at home; 0 on a free day, and null if the school has no calendar or no pupils.';
comment on column school_attendance.expected is 'Those of the pupils who are expected at school.';
comment on column school_attendance.recorded is 'Those of the expected pupils of whom it is known whether they have come.';
