-- A card that does not open: what the guard sees instead of a passage.
create table refusal (
    id uuid primary key,
    school_id uuid not null,
    device_id uuid not null references device,
    -- Whose the card was at that time; null when it was nobody's at this school.
    person_id uuid,
    -- As the device sent it.
    card text not null,
    -- The code of a RefusalReason.
    reason text not null,
    direction text constraint refusal_direction_known check (direction in ('entered', 'left')),
    occurred_at timestamptz not null,
    day date not null,
    -- The gate decided by itself and opened: somebody has gone through with this card.
    was_let_through boolean not null default false,
    -- It is the answer to an online question.
    was_asked boolean not null default false
);
create index refusal_of_school on refusal (school_id, day, occurred_at);
create index refusal_of_person on refusal (person_id) where person_id is not null;

-- 0 as it was recorded, and one more with each change that is published.
alter table passage add column version bigint not null default 0;
-- A guard has set its direction and time; passage_correction says who and why.
alter table passage add column is_corrected boolean not null default false;

-- Passages that count no more, with the columns of passage. With is_corrected a guard has taken it back; without, a late reading has shown
-- it to be a second touch of another passage.
create table ended_passage (like passage including defaults including constraints, primary key (id));
create index ended_passage_of_person on ended_passage (person_id, day);
create index ended_passage_of_school on ended_passage (school_id, day);

-- What guards have said of passages. Rows are only added; of one passage the highest number counts.
create table passage_correction (
    passage_id uuid not null,
    number integer not null,
    school_id uuid not null,
    person_id uuid not null,
    -- Of the passage.
    day date not null,
    -- The passage as it was shown before.
    was_direction text not null,
    was_at timestamptz not null,
    -- What it is from now on; a passage that is taken back keeps both.
    direction text not null constraint correction_direction_known check (direction in ('entered', 'left')),
    occurred_at timestamptz not null,
    is_taken_back boolean not null,
    -- The first and the last touch of the card that made the passage.
    touched_from timestamptz not null,
    touched_until timestamptz not null,
    reason text not null,
    made_by uuid not null,
    made_at timestamptz not null,
    primary key (passage_id, number)
);
create index passage_correction_of_person on passage_correction (person_id);
create index passage_correction_of_school on passage_correction (school_id, day);

-- Until when an entry keeps somebody inside after its day is over, as a night watchman's does; null: until midnight.
alter table presence add column stays_until timestamptz;
