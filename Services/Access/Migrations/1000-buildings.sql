-- The building in which a device stands, by Identity's identifier. Null for the main building.
alter table device add column building_id uuid;

-- The building that is cleared; the main one has the school's identifier. Null where the school had one building.
alter table roll_call_start add column building_id uuid;

-- Whether `roll_call_expected` has been filled for this start. Nothing can be worked out for the starts that exist.
alter table roll_call_start add column has_expected boolean not null default true;
alter table roll_call_start alter column has_expected set default false;

-- Whom the timetable placed in the building at a roll call's first start, and why no gate could say so.
create table roll_call_expected (
    school_id uuid not null,
    start_id uuid not null,
    person_id uuid not null,
    reason text not null constraint roll_call_reason_known check (reason in ('noGate', 'silentGate', 'noCard')),
    primary key (school_id, start_id, person_id),
    foreign key (school_id, start_id) references roll_call_start on delete cascade
);
create index roll_call_expected_of_person on roll_call_expected (person_id);

-- From Journal: what teachers have noted about attendance in the last days, without reasons.
create table noted_attendance (
    id uuid primary key,
    person_id uuid not null,
    day date not null,
    lesson_number integer not null,
    -- Null when the note exists no more.
    is_absent boolean,
    version bigint not null
);
create index noted_attendance_of_person on noted_attendance (person_id, day);
