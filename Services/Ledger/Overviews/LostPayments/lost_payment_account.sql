-- revision 1
-- The account of a lost payment: the one that it had, or else that of the school's only pupil with its roster number.
create or replace function lost_payment_account(account uuid, school uuid, roster text) returns uuid
language sql stable set search_path from current as $$
    select coalesce((select m.id from meals_account m where m.id = account), (
        select (array_agg(m.id))[1] from directory_pupil p join meals_account m on m.person_id = p.id
        where p.school_id = school and p.roster_number = roster and not p.ended having count(*) = 1))
$$;
