create table class_routine (
    school_id uuid not null,
    class_id uuid not null,
    from_on date not null,
    weekdays integer[] not null constraint class_routine_weekdays check (weekdays <> '{}' and weekdays <@ '{1,2,3,4,5,6,7}'),
    starts_at time,
    primary key (school_id, class_id, from_on)
);
comment on table class_routine is
    'One row is the weekdays and usual start of a class from a day until its next row. It counts only on days without a timetable.';
comment on column class_routine.weekdays is 'The weekdays on which the class learns, with 1 for Monday.';
comment on column class_routine.starts_at is 'When the day usually begins; null if the school has not said, and no missing entry is reported.';
