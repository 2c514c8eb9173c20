-- revision 1
-- What a restore reads from the data that it replaces. A token lives for minutes, so only the last hour's ended sessions matter to a copy.
create or replace view protective_act_named as
select a.id, a.at, a.kind, a.subject, a.school_id, a.person_id, a.other_id, n.names, a.details, a.state, a.left_out, a.ticked,
    concat_ws('; ', replace(a.kind, '-', ' '), n.names, a.details ->> 'title', a.details ->> 'role',
        (select name from directory_school where id = a.school_id)) as summary
from protective_act a
cross join lateral (
    select coalesce(a.names, string_agg(concat_ws(' ', p.surname, p.given_name, p.patronymic), ', ' order by p.id <> a.person_id)) as names
    from directory_person p where p.id in (a.person_id, a.other_id)) n
union all
select id, ended_at, 'copy-of-ended-session', id::text, null, person_id, null, null, '{}', 'applied', false, false,
    'copy of ended session'
from directory_ended_session where ended_at > now() - interval '1 hour';
