-- Allow-lists of gates: Gates/Lists/README.md. The triggers that fill list_change are in note_list_change.sql.

-- What has changed and is not in the lists yet: something at a school, or a card, whose owner's schools are looked up when the row is taken.
-- Writers only append, so they never wait for each other.
create table list_change (
    school_id uuid,
    card_id uuid
);

-- A school with devices. Whoever works on its lists or their deliveries holds this row.
create table list_school (
    school_id uuid primary key,
    -- The newest version of any of its lists.
    version bigint not null default 0,
    -- The highest user number that was ever given.
    last_user integer not null default 0,
    -- When its lists have to be compared with its cards; null: not before something changes.
    review_at timestamptz
);
create index list_school_to_review on list_school (review_at) where review_at is not null;

-- The number by which a school's gates know a card.
create table list_user (
    school_id uuid not null,
    number integer not null,
    card_id uuid not null,
    primary key (school_id, number),
    constraint list_user_is_one unique (card_id, school_id)
);

-- One for each card format among a school's gates.
create table allow_list (
    id uuid primary key,
    school_id uuid not null,
    format text not null,
    version bigint not null,
    cards integer not null default 0,
    -- Cards that would open and are left out: the reader cannot tell them from another, or their numbers are too short for it.
    alike uuid[] not null default '{}',
    too_short uuid[] not null default '{}',
    constraint allow_list_is_one unique (school_id, format)
);

-- The versions from which changes can still be told.
create table allow_list_version (
    list_id uuid not null references allow_list on delete cascade,
    version bigint not null,
    -- Null for the present one.
    replaced_at timestamptz,
    primary key (list_id, version)
);

create table allow_list_entry (
    list_id uuid not null references allow_list on delete cascade,
    user_number integer not null,
    card text not null,
    until_on date,
    -- Kept for gates that hold an older version.
    is_removed boolean not null,
    -- In which it changed last.
    version bigint not null,
    primary key (list_id, user_number, card)
);
create index allow_list_entry_by_version on allow_list_entry (list_id, version);

-- How far a gate has got with its list.
create table list_delivery (
    device_id uuid primary key references device,
    school_id uuid not null,
    list_id uuid not null references allow_list on delete cascade,
    -- The version that it has named last, and when it first named it.
    held bigint,
    confirmed_at timestamptz,
    sent bigint,
    -- How often it was sent what it lacks without a word from it, and how often it has asked in vain.
    attempts integer not null default 0,
    requests integer not null default 0,
    repeated_at timestamptz,
    -- When it is sent all that it lacks; null while it lacks nothing.
    due_at timestamptz
);
create index list_delivery_of_school on list_delivery (school_id);
create index list_delivery_due on list_delivery (due_at) where due_at is not null;
