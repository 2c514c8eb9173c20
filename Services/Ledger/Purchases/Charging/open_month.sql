-- revision 1
-- The first day of the accounting month in which a movement about this day stands: its own, or the first that is not closed (SM-12).
create or replace function open_month(school uuid, about date) returns date language sql stable parallel safe
return greatest(
    date_trunc('month', about::timestamp)::date,
    (select (max(c.month) + interval '1 month')::date from closed_month c where c.school_id = school));
