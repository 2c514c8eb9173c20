create table protective_act (
    id uuid primary key default gen_random_uuid(),
    at timestamptz not null default clock_timestamp(),
    kind text not null,
    subject text not null,
    school_id uuid,
    person_id uuid,
    other_id uuid,
    names text,
    details jsonb not null default '{}',
    state text not null default 'applied',
    left_out boolean not null default false,
    ticked boolean not null default false,
    constraint protective_act_state_known check (state in ('applied', 'due', 'failed', 'checked'))
);
comment on table protective_act is 'One row is one act that protects somebody, which a restore applies again if the backup is older.';
comment on column protective_act.subject is 'What the act is about; the opposite act deletes the rows of this kind and subject.';
comment on column protective_act.person_id is 'The person whose erasure deletes the row.';
comment on column protective_act.other_id is 'A second person, who is only named.';
comment on column protective_act.names is 'Set only while a carried-over row is due or listed, because the backup may not know the people.';
comment on column protective_act.left_out is 'The operator has left the act out of a restore, so no restore applies it.';
comment on column protective_act.ticked is 'The school has ticked the listed act off; its state is then «checked».';

create index protective_act_subject on protective_act (subject, kind);
create index protective_act_age on protective_act (at);
create index protective_act_person on protective_act (person_id) where person_id is not null;
create index protective_act_due on protective_act (at, id) where state = 'due';
create index protective_act_failed on protective_act (school_id) where state = 'failed' or ticked;

-- What a restore reads from the data that it replaces. A token lives for minutes, so only the last hour's ended sessions matter to a copy.
create view protective_act_named as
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

-- An act that is being applied again keeps its row, so the three functions do nothing meanwhile.
create function is_reapplying_protection() returns boolean language sql stable as $$
    select coalesce(current_setting('zvonok.reapplying_protection', true) = 'yes', false)
$$;

-- Adds an act; several may share a subject. Without a school it takes that of the pupil among the two people, or the first one's.
create function record_protection(act text, about text, who uuid, other uuid, school uuid, facts jsonb) returns void
language plpgsql set search_path from current as $$
begin
    if is_reapplying_protection() then return; end if;
    -- Of an erased person only the acts that carry the erasure are kept.
    if act not in ('person-erased', 'copy-of-erased-name', 'copy-of-rights')
        and exists (select from directory_person p where p.id = who and p.surname = '—') then return; end if;
    insert into protective_act (kind, subject, person_id, other_id, details, school_id)
    values (act, about, who, other, coalesce(facts, '{}'), coalesce(
        school,
        (select u.school_id from directory_pupil u where u.id in (who, other) limit 1),
        (select p.school_id from directory_person p where p.id = who)));
end $$;

-- Deletes all acts of a kind about a subject.
create function cancel_protection(act text, about text) returns void language plpgsql set search_path from current as $$
begin
    if is_reapplying_protection() then return; end if;
    delete from protective_act where subject = about and kind = act;
end $$;

-- Replaces the details of all acts of a kind about a subject, which keep their times.
create function amend_protection(act text, about text, facts jsonb) returns void language plpgsql set search_path from current as $$
begin
    if is_reapplying_protection() then return; end if;
    update protective_act set details = facts where subject = about and kind = act;
end $$;

-- The service's copy of Identity's acts. Each subject has one row, with the latest state; a new restriction gives it a new id.
create function record_copied_protection() returns trigger language plpgsql set search_path from current as $$
declare
    act text;
    who uuid := new.id;
    facts jsonb;
    is_narrowed boolean;
begin
    case tg_table_name
    when 'directory_rights' then
        act := 'copy-of-rights';
        facts := to_jsonb(new);
        is_narrowed := new.ended > old.ended or not new.roles @> old.roles or not new.children @> old.children
            or not old.pickup_restrictions @> new.pickup_restrictions or not old.former_children @> new.former_children
            or jsonb_path_query_array(new.children, '$[*].until') <> jsonb_path_query_array(old.children, '$[*].until');
    when 'directory_school' then
        act := 'copy-of-school';
        who := null;
        facts := to_jsonb(new) - 'contacts';
        is_narrowed := new.closed_on is not null and new.closed_on is distinct from old.closed_on
            or old.admissions is not null and new.admissions is distinct from old.admissions;
    when 'directory_person' then
        act := 'copy-of-erased-name';
        facts := jsonb_build_object('epoch', new.epoch, 'version', new.version);
        is_narrowed := new.surname = '—';
        if not is_narrowed then
            perform cancel_protection(act, new.id::text);
        elsif not is_reapplying_protection() then
            delete from protective_act where person_id = new.id and kind like 'copy-%' and kind <> 'copy-of-rights';
        end if;
    end case;
    if is_narrowed then
        perform cancel_protection(act, new.id::text);
        perform record_protection(act, new.id::text, who, null, null, facts);
    else
        perform amend_protection(act, new.id::text, facts);
    end if;
    return null;
end $$;

create trigger protects after update on directory_rights for each row
    when ((old.roles, old.children, old.ended, old.former_children, old.pickup_restrictions)
        is distinct from (new.roles, new.children, new.ended, new.former_children, new.pickup_restrictions))
    execute function record_copied_protection();
create trigger protects after update on directory_school for each row
    when ((old.closed_on, old.admissions) is distinct from (new.closed_on, new.admissions)) execute function record_copied_protection();
create trigger protects after update on directory_person for each row
    when ((old.surname = '—') <> (new.surname = '—')) execute function record_copied_protection();
