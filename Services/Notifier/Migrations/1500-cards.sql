-- Access's cards without their numbers, for the home page's warning about a blocked card.
create table known_card (
    id                   uuid primary key,
    person_id            uuid,                      -- null once the card has ended
    status               text not null,
    valid_until          date,
    is_blocked_by_school boolean,                   -- null from an older Access, like changed_at
    changed_at           timestamptz,
    version              bigint not null
);
create index known_card_of_person on known_card (person_id);
