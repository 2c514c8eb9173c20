-- A school's change from one year to the next (MV-11). Only what the school has chosen is stored: the rest is proposed anew each time
-- from the places of that moment, so pupils may come, go and move until it is applied.
create table year_change (
    id uuid primary key,
    school_id uuid not null references school (id),
    -- The one that ends: 2026 for 2026/27.
    year integer not null,
    state text not null default 'prepared',
    times_applied integer not null default 0,
    day_on date,
    -- Numbers and dates of its orders and of the council's minutes.
    papers jsonb not null default '{"numbers": {}}',
    confirmed_by uuid references person (id),
    class_steps jsonb not null default '[]',
    opened_classes uuid[] not null default '{}',
    -- The last application: its day, its steps of classes and its counts.
    applied jsonb,
    -- The version, with its epoch, that said «applied» or «undone»: an answer to it or to a later one counts.
    awaited_version bigint,
    asked_at timestamptz,
    -- Journal's last word about the two years.
    results jsonb,
    results_version bigint not null default 0,
    version bigint not null default 1,
    constraint year_change_once unique (school_id, year),
    constraint year_change_state_known check (state in ('prepared', 'scheduled', 'applied', 'undone')),
    constraint year_change_confirmed_with_day check (state = 'prepared' or day_on is not null and confirmed_by is not null)
);
create index year_change_scheduled on year_change (day_on) where state = 'scheduled';

-- A class that goes elsewhere than proposed. Only a letter is stored, so none can go two grades ahead; null says that it finishes.
create table year_change_class (
    change_id uuid not null references year_change (id),
    class_id uuid not null references class (id),
    letter text,
    primary key (change_id, class_id)
);

-- The class teacher of one of next year's classes, which may not be open yet; null for nobody.
create table year_change_teacher (
    change_id uuid not null references year_change (id),
    grade integer not null,
    letter text not null,
    person_id uuid references person (id),
    primary key (change_id, grade, letter)
);
create index year_change_teacher_by_person on year_change_teacher (person_id);

create table year_change_decision (
    change_id uuid not null references year_change (id),
    person_id uuid not null references person (id),
    -- His grade when it was decided: in another grade it does not count.
    grade integer not null,
    decision text not null,
    letter text,
    reason text,
    elsewhere text,
    primary key (change_id, person_id)
);
create index year_change_decision_by_person on year_change_decision (person_id);

-- A child who is expected on the change's day, with the adults whom the school names for him.
create table year_change_newcomer (
    id uuid primary key,
    change_id uuid not null references year_change (id),
    roster_number text,
    surname text not null,
    given_name text not null,
    patronymic text,
    gender text not null,
    birth_on date not null,
    grade integer not null,
    letter text not null,
    adults jsonb not null,
    -- Known once his order is written.
    person_id uuid references person (id),
    -- Why the importer did not take one of his adults.
    refusal jsonb,
    -- The adults who got him by the last application.
    granted uuid[] not null default '{}'
);
create index year_change_newcomer_by_change on year_change_newcomer (change_id);
create index year_change_newcomer_by_person on year_change_newcomer (person_id);

-- What the last application did with each pupil.
create table year_change_step (
    change_id uuid not null references year_change (id),
    person_id uuid not null references person (id),
    from_class_id uuid references class (id),
    to_class_id uuid references class (id),
    is_awaiting boolean not null,
    place_version bigint not null,
    primary key (change_id, person_id)
);
create index year_change_step_by_person on year_change_step (person_id);

-- The roles that the last application gave or took, as they were before it.
create table year_change_role (
    change_id uuid not null references year_change (id),
    role_id uuid not null references role_held (id) on delete cascade,
    was_ended boolean not null,
    ended_by text,
    source text not null,
    -- Taking it has left its holder without a role at the school.
    was_last boolean not null default false,
    primary key (change_id, role_id)
);

create table year_change_part (
    change_id uuid not null references year_change (id),
    service text not null,
    version bigint not null,
    primary key (change_id, service)
);

-- A list whose pupils wait for the change of year instead of coming at once.
alter table list_upload add column is_of_newcomers boolean not null default false;
