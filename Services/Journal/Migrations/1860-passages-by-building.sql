-- A page asks in which buildings a gate has worked today, and reads one passage of each.
create index gate_passage_of_building on gate_passage (school_id, day, coalesce(building_id, '00000000-0000-0000-0000-000000000000'))
    where not ended and not is_by_hand;
