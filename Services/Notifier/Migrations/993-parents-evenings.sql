-- A parents' evening (PO-5): an announcement whose families book short meetings with their children's teachers.
-- Its deadline and its cancellation are those of its row in `question`.
create table evening (
    id uuid primary key references announcement on delete cascade,
    school_id uuid not null,
    day date not null,
    starts_at timestamptz not null,
    ends_at timestamptz not null,
    slot_minutes integer not null check (slot_minutes > 0),
    -- Between two meetings of a family with different teachers.
    walk_minutes integer not null,
    meetings_per_family integer not null
);
create index evening_of_school on evening (school_id, day);
create index evening_to_come on evening (ends_at);

-- What a teacher has said about an evening. Without a row he offers every slot.
create table evening_offer (
    evening_id uuid not null references evening on delete cascade,
    teacher_person_id uuid not null,
    room text,
    -- The beginnings of the slots that he does not offer: his breaks, and the time before and after his own hours.
    closed_slots timestamptz[] not null,
    is_away boolean not null,
    primary key (evening_id, teacher_person_id)
);

create table evening_meeting (
    id uuid primary key,
    evening_id uuid not null references evening on delete cascade,
    teacher_person_id uuid not null,
    child_id uuid not null,
    starts_at timestamptz not null,
    ends_at timestamptz not null,
    -- Only proposed: the slot is free again at this moment, unless the family has confirmed it.
    held_until timestamptz,
    unique (evening_id, teacher_person_id, child_id),
    -- PO-6: a teacher has one family at a time, whatever the evenings and the lengths of their slots.
    -- GiST compares identifiers only with an extension, so the teacher stands here as a range of one number.
    constraint evening_meeting_one_family exclude using gist (
        numrange(
            hashtextextended(teacher_person_id::text, 0), hashtextextended(teacher_person_id::text, 0), '[]') with &&,
        tstzrange(starts_at, ends_at) with &&)
);
create index evening_meeting_of_teacher on evening_meeting (teacher_person_id, starts_at);
create index evening_meeting_of_child on evening_meeting (child_id, starts_at);

-- A teacher's waiting list.
create table evening_wait (
    evening_id uuid not null references evening on delete cascade,
    teacher_person_id uuid not null,
    child_id uuid not null,
    asked_at timestamptz not null,
    primary key (evening_id, teacher_person_id, child_id)
);
create index evening_wait_of_child on evening_wait (child_id);
