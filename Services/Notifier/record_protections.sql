-- revision 1
-- These triggers record the acts that NotifierService.protections applies again after a restore.

-- The act is the last word of one voice, a parent or the papers: a refusal, or a paper consent that was removed.
create or replace function record_trip_protection() returns trigger language plpgsql set search_path from current as $$
declare
    about text := concat_ws(' ', new.trip_id, new.child_id, case when not new.is_on_paper then new.answered_by end);
    last_word trip_answer;
begin
    select * into last_word from trip_answer w
    where trip_id = new.trip_id and child_id = new.child_id and terms = new.terms and is_on_paper = new.is_on_paper
        and (is_on_paper or answered_by = new.answered_by)
    order by state <> 'void' desc, is_yes and state = 'void' desc, id desc limit 1;
    perform cancel_protection('trip-consent-withdrawn', about);
    if last_word.is_yes = (last_word.state = 'void') then
        perform record_protection('trip-consent-withdrawn', about, new.child_id, null, null, jsonb_build_object(
            'trip', new.trip_id, 'by', last_word.answered_by, 'isOnPaper', new.is_on_paper, 'isRefusal', not last_word.is_yes));
    end if;
    return null;
end
$$;
create or replace trigger protects_new after insert on trip_answer for each row execute function record_trip_protection();
create or replace trigger protects after update of state on trip_answer for each row
    when (new.is_on_paper and new.state = 'void' and old.state <> 'void') execute function record_trip_protection();

create or replace function record_question_protection() returns trigger language plpgsql set search_path from current as $$
begin
    perform record_protection('trip-cancelled', a.id::text, null, null, a.school_id, jsonb_build_object('title', a.title))
    from trip t join announcement a on a.id = t.announcement_id where t.announcement_id = new.announcement_id;
    return null;
end
$$;
create or replace trigger protects after update of is_cancelled on question for each row
    when (new.is_cancelled > old.is_cancelled) execute function record_question_protection();

-- The argument is the kind of act.
create or replace function record_withdrawal_protection() returns trigger language plpgsql set search_path from current as $$
begin
    perform record_protection(tg_argv[0], new.id::text, null, null, new.school_id, jsonb_build_object('title', new.title));
    return null;
end
$$;
create or replace trigger protects after update of withdrawn_at on announcement for each row
    when (old.withdrawn_at is null and new.withdrawn_at is not null)
    execute function record_withdrawal_protection('announcement-withdrawn');
create or replace trigger protects after update of withdrawn_at on news_story for each row
    when (old.withdrawn_at is null and new.withdrawn_at is not null) execute function record_withdrawal_protection('news-withdrawn');

-- A push address is a secret, so the subject holds its digest. Subscribing again in the same browser cancels the act.
create or replace function record_push_protection() returns trigger language plpgsql set search_path from current as $$
begin
    if new.id is not null and new.gone_at is null then
        perform cancel_protection('push-subscription-ended', new.person_id || ' ' || md5(new.address));
    elsif old.id is not null and old.gone_at is null then
        perform record_protection('push-subscription-ended', old.person_id || ' ' || md5(old.address), old.person_id, null, null,
            jsonb_build_object('device', old.id));
    end if;
    return null;
end
$$;
create or replace trigger protects after insert or delete or update of gone_at on push_device for each row execute function record_push_protection();

-- A new address is two acts: a restore ends the application with the old one, and lists the new one, which it does not bring back.
create or replace function record_application_protection() returns trigger language plpgsql set search_path from current as $$
declare
    who uuid := coalesce(new.person_id, old.person_id);
    school uuid := coalesce(new.school_id, old.school_id);
    about text := who || ' ' || school;
    facts jsonb := jsonb_build_object('digest', md5(new.phone || coalesce(new.email, '')));
begin
    if tg_op <> 'INSERT' then
        perform cancel_protection('alert-application-replaced', about);
        perform record_protection('alert-application-ended', about, who, null, school, facts);
    elsif not exists (select from protective_act where subject = about and kind = 'alert-application-ended') then
        return null;
    end if;
    if tg_op <> 'DELETE' then
        perform amend_protection('alert-application-ended', about, facts);
        perform record_protection('alert-application-replaced', about, who, null, school, null);
    end if;
    return null;
end
$$;
create or replace trigger protects after insert or delete on information_application for each row execute function record_application_protection();
create or replace trigger protects_address after update on information_application for each row
    when ((old.phone, old.email) is distinct from (new.phone, new.email)) execute function record_application_protection();

-- The low 40 bits of the version count the decisions, so a consent without any is open, and not withdrawn.
create or replace function record_consent_protection() returns trigger language plpgsql set search_path from current as $$
declare
    about text := new.person_id || ' ' || new.kind;
    is_withdrawn boolean := not new.holds and new.version % (1::bigint << 40) <> 0;
    was_withdrawn boolean := coalesce(not old.holds and old.version % (1::bigint << 40) <> 0, false);
begin
    if is_withdrawn > was_withdrawn then
        perform record_protection('copy-of-withdrawn-consent', about, new.person_id, null, null, jsonb_build_object('kind', new.kind));
    elsif is_withdrawn < was_withdrawn then
        perform cancel_protection('copy-of-withdrawn-consent', about);
    end if;
    return null;
end
$$;
create or replace trigger protects after insert or update on consent for each row execute function record_consent_protection();
