create table presence_report (
    school_id uuid not null,
    day date not null,
    list_id uuid not null,
    reported_at timestamptz not null,
    primary key (school_id, day, list_id)
);
comment on table presence_report is
    'From Journal: when it last reported who has been seen on a day. An earlier report of the same list is dropped.';
comment on column presence_report.list_id is 'The class, or the school for its staff and the pupils of other schools.';

create table noted_presence (
    school_id uuid not null,
    day date not null,
    list_id uuid not null,
    person_id uuid not null,
    records jsonb not null,
    last_second integer not null,
    is_picked_up boolean not null,
    day_ends_at time,
    primary key (school_id, day, list_id, person_id),
    foreign key (school_id, day, list_id) references presence_report on delete cascade
);
create index noted_presence_of_person on noted_presence (person_id, day);
comment on table noted_presence is
    'From Journal: what teachers, door lists and tills have recorded about a person''s being at school in the last days.';
comment on column noted_presence.records is 'A list of objects with `kind` and `second`, the seconds since the school''s midnight.';
comment on column noted_presence.last_second is 'The latest second among the records.';
comment on column noted_presence.is_picked_up is 'Whether a pickup is among the records.';
comment on column noted_presence.day_ends_at is 'When his own lessons and groups end.';

create table roll_call_sighted (
    school_id uuid not null,
    start_id uuid not null,
    person_id uuid not null,
    kind text not null,
    second integer not null,
    primary key (school_id, start_id, person_id),
    foreign key (school_id, start_id) references roll_call_start (school_id, id) on delete cascade
);
create index roll_call_sighted_of_person on roll_call_sighted (person_id);
comment on table roll_call_sighted is
    'Whom a roll call expected because a teacher, a door list or a till had seen him. It outlives the rows of noted_presence.';
comment on column roll_call_sighted.second is 'When he was seen, in seconds since the school''s midnight.';
