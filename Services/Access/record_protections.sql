-- revision 1
-- These triggers record the acts that AccessService.protections applies again after a restore.

-- A card is named by its holder and number, because it gets a new identifier whenever it is given anew.
create or replace function record_card_protection() returns trigger language plpgsql set search_path from current as $$
declare
    about text := new.person_id || ' ' || new.low16;
    facts jsonb := jsonb_build_object('value', new.value, 'mask', new.mask, 'isByFamily', new.is_lost,
        'isByHolder', coalesce(new.blocked_by_holder_in = new.version, false));
begin
    if tg_op = 'INSERT' then
        perform cancel_protection('card-ended', about), cancel_protection('card-blocked', about);
    elsif old.status = 'ended' then
        return null;
    elsif new.status = 'blocked' then
        perform record_protection('card-blocked', about, new.person_id, null, null, facts);
    elsif new.status <> 'ended' then
        perform cancel_protection('card-blocked', about);
    -- A leaver's cards and an expired card end by themselves.
    elsif new.left_as is null and coalesce(new.valid_until >= current_date, true) then
        perform record_protection('card-ended', about, new.person_id, null, null, facts);
    end if;
    return null;
end
$$;
create or replace trigger protects_new after insert on card for each row when (new.status = 'active') execute function record_card_protection();
create or replace trigger protects after update on card for each row
    when (old.status <> new.status and (old.status = 'blocked' or new.status in ('blocked', 'ended'))
        or old.status = 'blocked'
            and (old.is_lost > new.is_lost or old.blocked_by_holder_in is not null and new.blocked_by_holder_in is null))
    execute function record_card_protection();

-- A new password is two acts: a restore revokes the old one again, and lists the new one, which it does not bring back.
create or replace function record_device_protection() returns trigger language plpgsql set search_path from current as $$
declare
    facts jsonb := jsonb_build_object('title', coalesce(new.own_name, new.name));
begin
    perform cancel_protection('device-password-issued', new.id::text);
    if new.ended then
        perform record_protection('device-retired', new.id::text, null, null, new.school_id, facts);
    else
        perform record_protection('device-password-revoked', new.id::text, null, null, new.school_id, facts);
        perform record_protection('device-password-issued', new.id::text, null, null, new.school_id, facts);
    end if;
    return null;
end
$$;
create or replace trigger protects after update of ended, password_hash on device for each row
    when (not old.ended and (new.ended or old.password_hash <> new.password_hash)) execute function record_device_protection();

-- The act names every withdrawn permission of the day that no standing one covers, because a backup may hold any of them.
create or replace function record_leave_protection() returns trigger language plpgsql set search_path from current as $$
declare
    about text := concat_ws(' ', new.person_id, new.day, new.is_by_teacher);
    facts jsonb;
begin
    with own as (select * from leave_permission where person_id = new.person_id and day = new.day and is_by_teacher = new.is_by_teacher)
    select jsonb_object_agg(id, withdrawn_by) into facts from own
    where withdrawn_at is not null and not exists (select from own s where s.withdrawn_at is null and s.from_time <= own.from_time);
    if facts is null or tg_op = 'UPDATE' then perform cancel_protection('leave-permission-withdrawn', about); end if;
    if facts is null then return null; end if;
    if tg_op = 'UPDATE' then
        perform record_protection('leave-permission-withdrawn', about, new.person_id, null, new.school_id, facts);
    else
        perform amend_protection('leave-permission-withdrawn', about, facts);
    end if;
    return null;
end
$$;
create or replace trigger protects after insert or update of withdrawn_at on leave_permission for each row execute function record_leave_protection();

create or replace function record_leave_rule_protection() returns trigger language plpgsql set search_path from current as $$
declare
    facts jsonb := jsonb_build_object('lastGrade', new.last_grade);
begin
    if tg_op = 'DELETE' then
        perform cancel_protection('early-leave-rule-widened', old.school_id::text);
    elsif new.last_grade > coalesce(old.last_grade, 0) then
        perform record_protection('early-leave-rule-widened', new.school_id::text, null, null, new.school_id, facts);
    elsif new.last_grade < old.last_grade then
        perform amend_protection('early-leave-rule-widened', new.school_id::text, facts);
    end if;
    return null;
end
$$;
create or replace trigger protects after insert or update or delete on early_leave_rule for each row execute function record_leave_rule_protection();

create or replace function record_visitor_protection() returns trigger language plpgsql set search_path from current as $$
begin
    perform record_protection('visitor-cancelled', new.id::text, null, null, new.school_id, null);
    return null;
end
$$;
create or replace trigger protects after update of cancelled_at on visitor for each row
    when (old.cancelled_at is null and new.cancelled_at is not null) execute function record_visitor_protection();

-- The copies of what lets a pupil out: Journal's permissions and notes, and Notifier's places on trips.
create or replace function record_release_protection() returns trigger language plpgsql set search_path from current as $$
begin
    perform cancel_protection('copy-of-ended-release', new.id::text);
    if new.ended or not old.ended then
        perform record_protection('copy-of-ended-release', new.id::text, new.person_id, null, new.school_id, null);
    end if;
    return null;
end
$$;
create or replace trigger protects after update on alone_permission for each row
    when (old.ended <> new.ended) execute function record_release_protection();
create or replace trigger protects after update on trip_place for each row when (old.ended <> new.ended) execute function record_release_protection();
create or replace trigger protects after update on noted_absence for each row
    when (old.ended <> new.ended or not new.ended and (new.from_on > old.from_on or new.until_on < old.until_on
        or coalesce(new.first_lesson, 0) > coalesce(old.first_lesson, 0) or coalesce(new.last_lesson, 99) < coalesce(old.last_lesson, 99)
        or new.leaves_at > old.leaves_at))
    execute function record_release_protection();
