-- What came to a school or went from it on a day, for the desk's sheet (AC-04). A transfer knows its day, and only its entries lead to
-- the school, so no index of the books has both.
create table desk_transfer (
    school_id   uuid not null,
    day         date not null,
    transfer_id uuid not null,
    primary key (school_id, day, transfer_id)
);

-- The trigger comes before the rows: it locks out writers until the table is filled. note_desk_transfer.sql is its living text.
create or replace function note_desk_transfer() returns trigger language plpgsql set search_path from current as $$
begin
    insert into desk_transfer (school_id, day, transfer_id)
    select distinct a.school_id, new.business_on, new.id
    from entry e cross join lateral (select school_id, person_id from account where id = e.account_id offset 0) a
    where e.transfer_id = new.id and e.position is null and a.person_id is null and a.school_id is not null;
    return null;
end $$;
create or replace trigger transfer_noted_for_desk after insert on transfer
    for each row when (new.kind in ('topUp', 'return', 'payout')) execute function note_desk_transfer();

insert into desk_transfer (school_id, day, transfer_id)
select distinct a.school_id, t.business_on, t.id
from transfer t
join entry e on e.transfer_id = t.id and e.position is null
join account a on a.id = e.account_id and a.person_id is null and a.school_id is not null
where t.kind in ('topUp', 'return', 'payout')
order by 1, 2, 3;

analyze desk_transfer;
