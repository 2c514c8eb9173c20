-- revision 2
-- The service's copy of Identity's acts. Each subject has one row, with the latest state; a new restriction gives it a new id.
create or replace function record_copied_protection() returns trigger language plpgsql set search_path from current as $$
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
    when 'directory_api_key' then
        act := 'copy-of-api-key';
        who := null;
        facts := to_jsonb(new);
        is_narrowed := new.ended > old.ended or new.last_day < old.last_day or not new.admissions @> old.admissions;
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

create or replace trigger protects after update on directory_rights for each row
    when ((old.roles, old.children, old.ended, old.former_children, old.pickup_restrictions)
        is distinct from (new.roles, new.children, new.ended, new.former_children, new.pickup_restrictions))
    execute function record_copied_protection();
create or replace trigger protects after update on directory_school for each row
    when ((old.closed_on, old.admissions) is distinct from (new.closed_on, new.admissions)) execute function record_copied_protection();
create or replace trigger protects after update on directory_api_key for each row
    when ((old.ended, old.last_day, old.admissions) is distinct from (new.ended, new.last_day, new.admissions))
    execute function record_copied_protection();
create or replace trigger protects after update on directory_person for each row
    when ((old.surname = '—') <> (new.surname = '—')) execute function record_copied_protection();
