-- The gate of a passage and its building. Both are null where Access did not name them, and such a passage counts for the main building.
alter table gate_passage add column device_id uuid, add column building_id uuid, add column is_by_hand boolean not null default false;

-- Who has a card, as Access told. The card's number is not kept.
create table gate_card (
    id uuid primary key,
    -- Null once the card of somebody who is no pupil has ended.
    person_id uuid,
    is_active boolean not null,
    valid_until date,
    version bigint not null
);
create index gate_card_of_person on gate_card (person_id);

-- The latest time that each gate fell silent, as Access told.
create table gate_silence (
    device_id uuid primary key,
    school_id uuid not null,
    since timestamptz not null,
    ended boolean not null,
    version bigint not null
);
create index gate_silence_of_school on gate_silence (school_id);
