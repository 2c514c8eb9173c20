create table own_list (
    device_id uuid primary key references device (id),
    school_id uuid not null,
    -- The name of the system, and the quoted places of the gates that decide by this list.
    system text not null,
    places text not null,
    -- How the system writes card numbers (`CardFormat`).
    format jsonb not null,
    -- Grows whenever tasks may have appeared.
    revision bigint not null default 0
);
create index own_list_of_school on own_list (school_id);
comment on table own_list is
    'One row is a list of cards that another system keeps and Zvonok does not load, named by one of the devices that decide by it.';

create table own_list_card (
    id uuid primary key,
    list_id uuid not null references own_list (device_id) on delete cascade,
    -- The card may have been erased since. Its number stays until the guard has blocked it.
    card_id uuid not null,
    written text not null,
    value bigint not null,
    mask bigint not null,
    should_open boolean not null,
    -- What the other system does with the card; null while nobody knows.
    opens boolean,
    -- The list's revision and the time at which the row last changed, other than by being ticked.
    revision bigint not null,
    changed_at timestamptz not null,
    ticked_at timestamptz,
    constraint own_list_card_is_one unique (card_id, list_id)
);
create index own_list_card_of_list on own_list_card (list_id);
create index own_list_card_to_do on own_list_card (list_id) where opens is distinct from should_open;
comment on table own_list_card is
    'One row is a card in the list of another system. It is a task for the guard while opens differs from should_open.';
