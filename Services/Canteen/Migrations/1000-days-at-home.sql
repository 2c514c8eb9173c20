-- The days on which Journal's calendar takes the meals of a class or of one pupil off, or did so when ordering closed.
create table home_day (
    school_id uuid not null,
    day date not null,
    -- The class or the pupil.
    subject_id uuid not null,
    -- Null for a class.
    person_id uuid,
    -- For whom the kitchen cooks by the latest calendar: 0 for all who have ordered, 1 for those who are said to come, 2 for nobody.
    cooking integer not null,
    -- The same by the calendar that held when ordering closed. It follows `cooking` until then, and never changes afterwards.
    cooking_at_deadline integer not null,
    primary key (school_id, day, subject_id)
);
create index home_day_changed_late on home_day (school_id, day) where cooking <> cooking_at_deadline;
create index home_day_of_person on home_day (person_id) where person_id is not null;

-- The order was given for one day on which the child may stay at home, so it says that he comes.
alter table meal_wish add column says_he_comes boolean not null default false;
alter table replaced_wish add column says_he_comes boolean not null default false;

-- The deadline of the second shift; null where it is that of the first.
alter table order_rules add column second_closes_at time, add column is_second_day_before boolean;
