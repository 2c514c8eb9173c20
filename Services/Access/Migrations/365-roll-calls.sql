-- Roll calls after an alarm (BY-09). Telephones make the identifiers, so each is unique within its school only.

-- Somebody began a roll call. Starts that lie close together are one roll call; which these are is worked out when they are read.
create table roll_call_start (
    school_id uuid not null,
    id uuid not null,
    began_at timestamptz not null,
    ended_at timestamptz constraint roll_call_ends_after_it_begins check (ended_at >= began_at),
    primary key (school_id, id)
);
create index roll_call_start_by_age on roll_call_start (began_at);

-- Somebody was seen outside. He counts as out while one of his ticks is not withdrawn.
create table roll_call_tick (
    school_id uuid not null,
    id uuid not null,
    start_id uuid not null,
    -- A person or a visitor; with typed_name an identifier that the telephone made up.
    person_id uuid not null,
    -- Of somebody who is on no list.
    typed_name text,
    is_withdrawn boolean not null,
    -- Null when the tick waited on a telephone until somebody else signed in there.
    ticked_by uuid,
    received_at timestamptz not null,
    primary key (school_id, id),
    foreign key (school_id, start_id) references roll_call_start on delete cascade
);
create index roll_call_tick_of_start on roll_call_tick (school_id, start_id);
create index roll_call_tick_of_person on roll_call_tick (person_id);
