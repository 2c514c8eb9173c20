-- revision 2
-- Decides whether a group has a place for a new contract, for all who enrol at the same moment. A place is taken by whoever is in the
-- learning group, by a leaver whose seat is still kept, and by a contract that waits for Ledger or for the parent.
create or replace function take_place_in_group() returns trigger language plpgsql set search_path from current as $$
declare
    most integer;
    fullest integer;
begin
    -- Whoever comes second waits, and counts the first.
    select g.places, coalesce(new.payment, p.payment), coalesce(new.whole_price, p.price) into most, new.payment, new.whole_price
    from programme_group g join programme p on p.id = g.programme_id where g.id = new.group_id for update of g;
    if exists (
        select from study_contract
        where group_id = new.group_id and person_id = new.person_id and starts_on <= new.ends_on
            and case when closed_on is null then ends_on else last_on end >= new.starts_on
    ) then
        raise exception 'learns there already' using errcode = 'unique_violation', constraint = 'study_contract_once';
    end if;
    -- A group is never fuller than on a day on which somebody begins.
    with place as (
        select person_id, from_on, until_on from study_group_member where group_id = new.group_id
        union all
        select person_id, from_on, until_on from interrupted_member where group_id = new.group_id
        union all
        select person_id, starts_on, ends_on from study_contract
        where group_id = new.group_id and waits_for is not null and closed_on is null
    )
    select max(there.people) into fullest from (
        select new.starts_on as day
        union
        select from_on from place where from_on between new.starts_on and new.ends_on
    ) days cross join lateral (
        select count(distinct m.person_id) as people from place m
        where m.person_id <> new.person_id and coalesce(m.from_on, days.day) <= days.day and coalesce(m.until_on, days.day) >= days.day
    ) there;
    if fullest >= most then
        raise exception 'no place is free' using errcode = 'check_violation', constraint = 'study_contract_has_place';
    end if;
    return new;
end
$$;
