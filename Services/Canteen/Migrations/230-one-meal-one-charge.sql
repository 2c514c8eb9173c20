-- Who was left unticked when his class's meal was confirmed.
create table uneaten_meal (
    person_id uuid not null,
    day date not null,
    meal text not null,
    primary key (person_id, day, meal)
);

-- A meal that was charged with the class and then sold at a till, where nobody asked for a second portion. The row stays until both sales
-- have ended; if both are paid, the class's charge is returned.
create table double_charge (
    class_sale_id uuid not null,
    till_sale_id uuid not null,
    primary key (class_sale_id, till_sale_id)
);

-- Which pupils passed a gate of the school on a day; kept for two weeks.
create table gate_day (
    school_id uuid not null,
    day date not null,
    person_id uuid not null,
    primary key (school_id, day, person_id)
);
create index gate_day_of_person on gate_day (person_id);

-- The till names the owner of a blocked card.
create index known_card_at_till on known_card (low16) where status <> 'ended';
