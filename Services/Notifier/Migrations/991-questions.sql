-- An announcement that waits for the families' answers, whatever its kind (PO-3).
create table question (
    announcement_id uuid primary key references announcement on delete cascade,
    -- From this moment on it waits for nobody.
    closes_at timestamptz not null,
    is_cancelled boolean not null default false,
    -- How often the families were told of a change or of the cancellation, and when last.
    changes integer not null default 0,
    changed_at timestamptz,
    reminders integer not null default 0,
    reminded_at timestamptz
);

-- The children for whom a question has been answered. It says neither what, nor when, nor by which parent:
-- of an anonymous poll this is all that is kept about a person.
create table question_answered (
    announcement_id uuid not null references question on delete cascade,
    child_id uuid not null,
    primary key (announcement_id, child_id)
);
create index question_answered_of_child on question_answered (child_id);

-- Letters look through a school's current announcements for open questions.
create index announcement_current on announcement (school_id, last_on);
