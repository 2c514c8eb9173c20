-- revision 2
-- Triggers record Identity's protective acts, so that imports, jobs and a replica of the previous release record them too.
-- IdentityService+Protections.swift declares how a restore applies each kind.

create or replace function record_protection_of_rights() returns trigger language plpgsql set search_path from current as $$
declare
    about text;
    latest consent;
    wording consent_text;
begin
    case tg_table_name
    when 'rights_ending' then
        perform cancel_protection('parent-rights-ended', new.id::text);
        if new.cancelled_at is null then
            perform record_protection('parent-rights-ended', new.id::text, new.guardian_id, new.child_id, new.school_id, jsonb_build_object(
                'from', new.from_on, 'paperKind', new.paper_kind, 'paperNumber', new.paper_number, 'paperDay', new.paper_on,
                'by', new.entered_by));
        else
            -- An entry that a restore has made again has another id than its act's subject.
            perform cancel_protection(a.kind, a.subject) from protective_act a
            where a.kind = 'parent-rights-ended' and a.person_id = new.guardian_id and a.other_id = new.child_id
                and not exists (select from rights_ending e where e.child_id = new.child_id and e.id::text = a.subject);
        end if;
    when 'pickup_restriction' then
        perform cancel_protection('pickup-restricted', new.id::text);
        if new.cancelled_at is null and new.lifted_by is null then
            perform record_protection('pickup-restricted', new.id::text, new.guardian_id, new.child_id,
                (select school_id from pupil where person_id = new.child_id), jsonb_build_object(
                    'from', new.from_on, 'until', new.until_on, 'paperKind', new.paper_kind, 'paperNumber', new.paper_number,
                    'paperDay', new.paper_on, 'by', new.entered_by));
        else
            perform cancel_protection(a.kind, a.subject) from protective_act a
            where a.kind = 'pickup-restricted' and a.person_id = new.guardian_id and a.other_id = new.child_id
                and not exists (select from pickup_restriction r where r.child_id = new.child_id and r.id::text = a.subject);
        end if;
    when 'guardianship' then
        about := coalesce(new.guardian_id, old.guardian_id) || ' ' || coalesce(new.child_id, old.child_id);
        if not new.ended then
            perform cancel_protection('guardianship-ended', about);
            if old.topics <@ new.topics and coalesce(old.until_on, 'infinity') <= coalesce(new.until_on, 'infinity') then
                perform amend_protection('access-narrowed', about, jsonb_build_object('topics', new.topics, 'until_on', new.until_on));
            elsif tg_op = 'UPDATE' then
                perform cancel_protection('access-narrowed', about);
                perform record_protection('access-narrowed', about, new.guardian_id, new.child_id, null,
                    jsonb_build_object('topics', new.topics, 'until_on', new.until_on));
            end if;
        elsif not old.ended and coalesce(new.ended_by, '') not in ('merged', 'term') then
            -- The other endings follow from an act of their own.
            if coalesce(new.ended_by, '') not in ('office', 'giver', 'deletion') then
                perform record_protection('guardianship-ended', about, old.guardian_id, old.child_id, null,
                    jsonb_build_object('ended_by', coalesce(new.ended_by, 'family'), 'last_on', new.last_on));
            end if;
            -- In an older backup, the code by which he came is unused.
            perform record_protection('invitation-revoked', i.id::text, old.guardian_id, i.child_id, i.school_id, null)
            from invitation i where i.child_id = old.child_id and i.used_by = old.guardian_id and i.expires_at > now();
        end if;
    when 'role_held' then
        about := concat_ws(' ', new.person_id, new.school_id, new.role, new.class_id);
        if not new.ended then
            perform cancel_protection('role-ended', about);
        -- The change of year goes back whole, and a teacher who loses one of several subjects keeps the role.
        elsif not old.ended and current_setting('zvonok.changes_year', true) is distinct from 'yes' and not exists (
            select from role_held r where r.person_id = new.person_id and r.school_id = new.school_id and r.role = new.role
                and r.class_id is not distinct from new.class_id and not r.ended)
        then
            perform cancel_protection('role-ended', about);
            perform record_protection('role-ended', about, new.person_id, null, new.school_id,
                jsonb_build_object('role', new.role, 'class_id', new.class_id, 'ended_by', new.ended_by));
        end if;
    when 'role_offer' then
        perform record_protection('role-offer-closed', old.id::text, old.person_id, null, old.school_id, null);
    when 'invitation' then
        perform record_protection('invitation-revoked', new.id::text, new.person_id, new.child_id, new.school_id, null);
    when 'caterer_admission' then
        if tg_op = 'UPDATE' and daterange(new.first_day, new.last_day, '[]') @> daterange(old.first_day, old.last_day, '[]') then
            perform amend_protection('admission-ended', old.id::text, to_jsonb(new));
        else
            perform cancel_protection('admission-ended', old.id::text);
            perform record_protection('admission-ended', old.id::text, null, null, old.school_id,
                case when tg_op = 'UPDATE' then to_jsonb(new) end);
        end if;
    when 'consent' then
        if new.cancelled_at is not null then
            perform record_protection('paper-consent-cancelled', new.id::text, new.person_id, null, null, null);
        end if;
        select * into wording from consent_text where id = new.text_id;
        select c.* into latest from consent c join consent_text t on t.id = c.text_id
        where c.person_id = new.person_id and c.cancelled_at is null and t.purpose = wording.purpose
            and t.school_id is not distinct from wording.school_id
        order by c.at desc, c.id desc limit 1;
        about := concat_ws(' ', new.person_id, wording.purpose, wording.school_id);
        perform cancel_protection('consent-withdrawn', about);
        if not latest.given then
            perform record_protection('consent-withdrawn', about, new.person_id, null, wording.school_id,
                jsonb_build_object('purpose', wording.purpose, 'school', wording.school_id, 'by', latest.by_person_id));
        end if;
    when 'deletion_request' then
        perform cancel_protection('erasure-requested', new.id::text);
        if num_nonnulls(new.cancelled_at, new.done_at, new.refused) = 0 then
            perform record_protection('erasure-requested', new.id::text, new.person_id, null, null,
                jsonb_build_object('by', new.requested_by));
        elsif new.done_at is null then
            -- A refused request too: its reason, such as a return to the school, may be lost with the data.
            perform record_protection('erasure-cancelled', new.id::text, new.person_id, null, null,
                jsonb_build_object('by', new.cancelled_by, 'refused', new.refused));
        end if;
    when 'person' then
        if is_reapplying_protection() then return null; end if;
        delete from protective_act where person_id = new.id and kind not like 'copy-%';
        update protective_act set names = null where (state = 'failed' or ticked) and other_id = new.id;
        perform record_protection('person-erased', new.id::text, new.id, null, null, null);
    when 'school' then
        about := new.id::text;
        if new.closed_on is distinct from old.closed_on then
            perform cancel_protection('school-closed', about);
            perform record_protection('school-closed', about, null, null, new.id, jsonb_build_object('from', new.closed_on))
            where new.closed_on is not null;
        end if;
        if (new.second_factor, new.second_factor_narrow) <> (old.second_factor, old.second_factor_narrow) then
            perform cancel_protection('second-step-required', about);
            perform record_protection('second-step-required', about, null, null, new.id, null)
            where new.second_factor and not new.second_factor_narrow;
        end if;
        if new.municipality_id is distinct from old.municipality_id then
            perform cancel_protection('municipality-left', about || ' ' || new.municipality_id);
            perform record_protection('municipality-left', about || ' ' || old.municipality_id, null, null, new.id, null)
            where old.municipality_id is not null;
        end if;
    end case;
    return null;
end $$;

create or replace trigger protects after insert or update of cancelled_at on rights_ending for each row execute function record_protection_of_rights();
create or replace trigger protects after insert or update of cancelled_at, lifted_by on pickup_restriction
    for each row execute function record_protection_of_rights();
create or replace trigger protects after insert or delete on guardianship for each row execute function record_protection_of_rights();
create or replace trigger protects_on_change after update on guardianship for each row
    when ((old.ended, old.topics, old.until_on) is distinct from (new.ended, new.topics, new.until_on))
    execute function record_protection_of_rights();
create or replace trigger protects after insert on role_held for each row execute function record_protection_of_rights();
create or replace trigger protects_on_change after update on role_held for each row when (old.ended <> new.ended)
    execute function record_protection_of_rights();
create or replace trigger protects after delete on role_offer for each row when (old.expires_at > now())
    execute function record_protection_of_rights();
create or replace trigger protects after update on invitation for each row when (old.revoked_at is null and new.revoked_at is not null)
    execute function record_protection_of_rights();
create or replace trigger protects after delete or update of first_day, last_day on caterer_admission
    for each row execute function record_protection_of_rights();
create or replace trigger protects after insert or update of cancelled_at on consent for each row execute function record_protection_of_rights();
create or replace trigger protects after insert or update of cancelled_at, done_at, refused on deletion_request
    for each row execute function record_protection_of_rights();
create or replace trigger protects after update of surname on person for each row when (old.surname <> '—' and new.surname = '—')
    execute function record_protection_of_rights();
create or replace trigger protects after update of closed_on, second_factor, second_factor_narrow, municipality_id on school
    for each row execute function record_protection_of_rights();

create or replace function record_protection_of_sign_in() returns trigger language plpgsql set search_path from current as $$
begin
    case tg_table_name
    when 'login' then
        perform record_protection('password-changed', new.person_id::text, new.person_id, null, null, null);
    when 'session' then
        perform record_protection('session-ended', new.id::text, new.person_id, null, null,
            jsonb_build_object('end_reason', new.end_reason));
    when 'second_factor' then
        if old.confirmed_at is not null and new.confirmed_at = old.confirmed_at then
            -- The secret is sealed with another key.
            perform amend_protection('second-step-set-up', new.person_id::text, to_jsonb(new) - 'codes_key');
        else
            perform cancel_protection('second-step-set-up', coalesce(new.person_id, old.person_id)::text);
            perform record_protection('second-step-set-up', new.person_id::text, new.person_id, null, null, to_jsonb(new) - 'codes_key')
            where new.confirmed_at is not null;
        end if;
    when 'recovery_code' then
        if tg_op = 'DELETE' then
            perform cancel_protection('recovery-codes-replaced', old.person_id::text);
            perform record_protection('recovery-codes-replaced', old.person_id::text, old.person_id, null, null, null);
        else
            perform record_protection('recovery-code-used', encode(sha256(new.code_hash), 'hex'), new.person_id, null, null, null);
        end if;
    when 'contact' then
        perform amend_protection('address-replaced', new.person_id::text, jsonb_build_object('digest', md5(new.email)));
        perform record_protection('address-replaced', new.person_id::text, new.person_id, null, null,
            jsonb_build_object('digest', md5(new.email)))
        where old.email_confirmed;
    when 'snils' then
        perform cancel_protection('snils-removed', new.person_id || ' ' || md5(new.keyed_hash));
        perform record_protection('snils-removed', old.person_id || ' ' || md5(old.keyed_hash), old.person_id, null, null, null)
        where tg_op <> 'INSERT' and old.keyed_hash is distinct from new.keyed_hash;
    when 'pin' then
        perform record_protection('pin-changed', new.child_id::text, new.child_id, null, null, null);
    when 'terminal' then
        perform record_protection('terminal-revoked', new.id::text, null, null, new.school_id, null);
    end case;
    return null;
end $$;

-- A hash that is only renewed with stronger parameters keeps `changed_at`.
create or replace trigger protects after update on login for each row
    when (old.password_hash <> new.password_hash and (old.changed_at, old.must_change) <> (new.changed_at, new.must_change))
    execute function record_protection_of_sign_in();
create or replace trigger protects after update of ended_at, own_phone_until on session for each row
    when (old.ended_at is null and (new.ended_at is not null or old.own_phone_until is not null and new.own_phone_until is null))
    execute function record_protection_of_sign_in();
create or replace trigger protects after insert or delete or update of secret, confirmed_at on second_factor
    for each row execute function record_protection_of_sign_in();
create or replace trigger protects after delete or update of used_at on recovery_code for each row execute function record_protection_of_sign_in();
create or replace trigger protects after update of email on contact for each row when (old.email is distinct from new.email)
    execute function record_protection_of_sign_in();
create or replace trigger protects after insert or delete or update of keyed_hash on snils
    for each row execute function record_protection_of_sign_in();
create or replace trigger protects after update of hash on pin for each row execute function record_protection_of_sign_in();
create or replace trigger protects after update of ended_at on terminal for each row when (old.ended_at is null and new.ended_at is not null)
    execute function record_protection_of_sign_in();

create or replace function record_protection_of_keys() returns trigger language plpgsql set search_path from current as $$
declare
    admission text;
    granted api_key_scope;
begin
    if tg_table_name = 'api_key' then
        perform record_protection('api-key-ended', new.id::text, null, null, new.school_id, jsonb_build_object('key', new.id));
        return null;
    end if;
    granted := coalesce(new, old);
    admission := granted.key_id || ' ' || granted.school_id;
    perform cancel_protection('api-key-ended', admission);
    if tg_op = 'DELETE' then
        perform record_protection('api-key-ended', admission, null, null, old.school_id, jsonb_build_object('key', old.key_id));
    end if;
    if new.granted_by is not null and not new.lapsed then
        perform cancel_protection('api-scope-ended', admission || ' ' || new.scope);
    elsif old.granted_by is not null and not old.lapsed then
        perform record_protection('api-scope-ended', admission || ' ' || old.scope, null, null, old.school_id,
            jsonb_build_object('key', old.key_id, 'scope', old.scope));
    end if;
    return null;
end $$;

create or replace trigger protects after update of revoked_at on api_key for each row when (old.revoked_at is null and new.revoked_at is not null)
    execute function record_protection_of_keys();
create or replace trigger protects after insert or delete or update of granted_by, lapsed on api_key_scope
    for each row execute function record_protection_of_keys();
