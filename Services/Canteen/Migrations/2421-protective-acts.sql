-- These triggers record the acts that CanteenService.protections applies again after a restore.

create function record_diet_protection() returns trigger language plpgsql set search_path from current as $$
begin
    if new.ended_at is not null then
        perform cancel_protection('allergy-or-diet-recorded', new.id::text), cancel_protection('allergy-or-diet-confirmed', new.id::text);
    elsif tg_op = 'INSERT' then
        perform record_protection('allergy-or-diet-recorded', new.id::text, new.person_id, null, null, jsonb_build_object(
            'kind', new.kind, 'what', new.what, 'until', new.until_on, 'by', new.said_by, 'isByNurse', new.confirmed_at is not null,
            'isHidden', false));
    else
        perform record_protection(
            'allergy-or-diet-confirmed', new.id::text, new.person_id, null, null, jsonb_build_object('by', new.confirmed_by));
    end if;
    return null;
end
$$;
create trigger protects_new after insert on diet for each row execute function record_diet_protection();
create trigger protects after update on diet for each row
    when (old.ended_at is null
        and (new.ended_at is not null or old.allergens_confirmed_at is null and new.allergens_confirmed_at is not null))
    execute function record_diet_protection();

create function record_ban_protection() returns trigger language plpgsql set search_path from current as $$
begin
    if tg_op = 'DELETE' then
        perform cancel_protection('buffet-ban', old.id::text);
    else
        perform record_protection('buffet-ban', new.id::text, new.person_id, null, null,
            jsonb_build_object('scope', new.scope, 'name', new.name, 'by', new.set_by));
    end if;
    return null;
end
$$;
create trigger protects after insert or delete on ban for each row execute function record_ban_protection();

create function record_till_protection() returns trigger language plpgsql set search_path from current as $$
begin
    perform record_protection('till-retired', new.id::text, null, null, new.school_id, jsonb_build_object('title', new.name));
    return null;
end
$$;
create trigger protects after update of ended on till for each row when (new.ended > old.ended) execute function record_till_protection();

create function record_card_protection() returns trigger language plpgsql set search_path from current as $$
begin
    perform cancel_protection('copy-of-blocked-card', new.id::text);
    if new.status in ('blocked', 'ended') then
        perform record_protection('copy-of-blocked-card', new.id::text, new.person_id, null, null, null);
    end if;
    return null;
end
$$;
create trigger protects after update on known_card for each row
    when ((old.status in ('blocked', 'ended')) <> (new.status in ('blocked', 'ended'))) execute function record_card_protection();

-- Without the consent the nurse may not read an entry in the list of unapplied acts either.
create function record_consent_protection() returns trigger language plpgsql set search_path from current as $$
begin
    if is_reapplying_protection() then return null; end if;
    update protective_act set details = details || jsonb_build_object('isHidden', not new.holds)
    where person_id = new.person_id and kind = 'allergy-or-diet-recorded';
    if new.holds then
        perform cancel_protection('copy-of-withdrawn-consent', new.person_id::text);
    elsif tg_op = 'UPDATE' then
        perform record_protection('copy-of-withdrawn-consent', new.person_id::text, new.person_id, null, null, null);
    end if;
    return null;
end
$$;
create trigger protects_new after insert on health_consent for each row when (not new.holds) execute function record_consent_protection();
create trigger protects after update on health_consent for each row
    when (old.holds <> new.holds) execute function record_consent_protection();
