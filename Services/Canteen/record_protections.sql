-- revision 1
-- These triggers record the acts that CanteenService.protections applies again after a restore.

create or replace function record_diet_protection() returns trigger language plpgsql set search_path from current as $$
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
create or replace trigger protects_new after insert on diet for each row execute function record_diet_protection();
create or replace trigger protects after update on diet for each row
    when (old.ended_at is null
        and (new.ended_at is not null or old.allergens_confirmed_at is null and new.allergens_confirmed_at is not null))
    execute function record_diet_protection();

create or replace function record_ban_protection() returns trigger language plpgsql set search_path from current as $$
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
create or replace trigger protects after insert or delete on ban for each row execute function record_ban_protection();

-- The act is a food's latest label. A day's dishes are replaced together, and a backup can hold only a day that had a menu before.
create or replace function record_label_protection() returns trigger language plpgsql set search_path from current as $$
declare
    facts jsonb := jsonb_build_object('title', new.name, 'label', new.allergens);
    school uuid;
begin
    if tg_table_name = 'product' then
        perform cancel_protection('product-labelled', new.id::text);
        perform record_protection('product-labelled', new.id::text, null, null, new.school_id, facts);
        return null;
    end if;
    select m.school_id into school from meal join menu m on m.id = meal.menu_id
    where meal.id = new.meal_id and m.version > 1 and m.day >= current_date - 1;
    if found then
        perform cancel_protection('dish-labelled', new.meal_id || ' ' || new.name);
        perform record_protection('dish-labelled', new.meal_id || ' ' || new.name, null, null, school,
            facts || jsonb_build_object('meal', new.meal_id))
        where new.allergens <> '';
    end if;
    return null;
end
$$;
create or replace trigger protects after update of allergens on product for each row
    when (old.allergens <> new.allergens) execute function record_label_protection();
create or replace trigger protects after insert on dish for each row execute function record_label_protection();

create or replace function record_till_protection() returns trigger language plpgsql set search_path from current as $$
begin
    perform record_protection('till-retired', new.id::text, null, null, new.school_id, jsonb_build_object('title', new.name));
    return null;
end
$$;
create or replace trigger protects after update of ended on till for each row when (new.ended > old.ended) execute function record_till_protection();

create or replace function record_card_protection() returns trigger language plpgsql set search_path from current as $$
begin
    perform cancel_protection('copy-of-blocked-card', new.id::text);
    if new.status in ('blocked', 'ended') then
        perform record_protection('copy-of-blocked-card', new.id::text, new.person_id, null, null, null);
    end if;
    return null;
end
$$;
create or replace trigger protects after update on known_card for each row
    when ((old.status in ('blocked', 'ended')) <> (new.status in ('blocked', 'ended'))) execute function record_card_protection();

-- Without the consent the nurse may not read an entry in the list of unapplied acts either.
create or replace function record_consent_protection() returns trigger language plpgsql set search_path from current as $$
begin
    if is_reapplying_protection() then return null; end if;
    update protective_act set details = details || jsonb_build_object('isHidden', not new.holds)
    where person_id = new.person_id and kind = 'allergy-or-diet-recorded';
    if new.holds then
        perform cancel_protection('copy-of-withdrawn-consent', new.person_id::text);
    else
        perform record_protection('copy-of-withdrawn-consent', new.person_id::text, new.person_id, null, null, null);
    end if;
    return null;
end
$$;
create or replace trigger protects_new after insert on health_consent for each row when (not new.holds) execute function record_consent_protection();
create or replace trigger protects after update on health_consent for each row
    when (old.holds <> new.holds) execute function record_consent_protection();
