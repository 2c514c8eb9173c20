-- The weekly hours of a subject for a class, a subgroup or several classes together, in the school year that begins in `year`.
create table curriculum_item (
    id uuid primary key,
    school_id uuid not null,
    year integer not null,
    class_ids uuid[] not null check (class_ids <> '{}'),
    subject text not null,
    -- Empty for whole classes.
    group_title text not null,
    -- A subgroup may be one that only the accepted timetable will create.
    group_ids uuid[] not null,
    half_hours integer not null check (half_hours > 0),
    teacher_ids uuid[] not null,
    -- The handovers that held when the teachers were named.
    handover_ids uuid[] not null,
    rooms text[] not null,
    doubles integer not null check (doubles >= 0),
    block text not null
);
create index curriculum_item_school on curriculum_item (school_id, year);

create table class_weekdays (
    school_id uuid not null,
    year integer not null,
    class_id uuid not null,
    weekdays integer[] not null check (weekdays <> '{}'),
    primary key (school_id, year, class_id)
);

-- An hour of the week at which a teacher is to have no lesson. Shift 0 stands for the whole day.
create table blocked_hour (
    school_id uuid not null,
    year integer not null,
    teacher_id uuid not null,
    weekday integer not null,
    shift integer not null,
    number integer not null,
    primary key (school_id, year, teacher_id, weekday, shift, number)
);
create index blocked_hour_teacher on blocked_hour (teacher_id);

-- A room that takes several lessons at once, such as a large gym.
create table room_capacity (
    school_id uuid not null,
    room text not null,
    lessons integer not null check (lessons > 1),
    primary key (school_id, room)
);
