-- revision 1
-- These triggers record the acts that JournalService.protections applies again after a restore.

-- What a permission shares with the one that replaces it: its collector, leaving alone, or a guardian's own number.
create or replace function pickup_subject(p pickup_permission) returns text language sql stable as $$
    select concat_ws(' ', p.person_id, p.school_id, case when p.alone_from is null then p.given_by end, md5(lower(p.name)))
$$;

-- The act names every withdrawn permission of the subject that no standing one covers, because a backup may hold any of them.
create or replace function record_pickup_protection() returns trigger language plpgsql set search_path from current as $$
declare
    about text := pickup_subject(new);
    facts jsonb;
begin
    with own as (select * from pickup_permission p where p.person_id = new.person_id and pickup_subject(p) = about)
    select jsonb_object_agg(id, withdrawn_by) into facts from own
    where withdrawn_at is not null
        and not exists (select from own s where s.withdrawn_at is null and (s.alone_from is null or s.alone_from <= own.alone_from));
    if facts is null or tg_op = 'UPDATE' then perform cancel_protection('pickup-permission-withdrawn', about); end if;
    if facts is null then return null; end if;
    if tg_op = 'UPDATE' then
        perform record_protection('pickup-permission-withdrawn', about, new.person_id, null, new.school_id, facts);
    else
        perform amend_protection('pickup-permission-withdrawn', about, facts);
    end if;
    return null;
end
$$;
create or replace trigger protects after insert or update of withdrawn_at on pickup_permission
    for each row execute function record_pickup_protection();

-- A note lets a pupil out, and keeps the school from missing him. One whose days are over does neither.
create or replace function record_note_protection() returns trigger language plpgsql set search_path from current as $$
declare
    facts jsonb := jsonb_build_object('isWithdrawn', new.ended, 'from', new.from_on, 'until', new.until_on, 'by', new.written_by,
        'firstLesson', new.first_lesson, 'lastLesson', new.last_lesson, 'leavesAt', to_char(new.leaves_at, 'HH24:MI'));
begin
    if new.ended or new.from_on > old.from_on or new.until_on < old.until_on or new.leaves_at > old.leaves_at
        or coalesce(new.first_lesson, 0) > coalesce(old.first_lesson, 0) or coalesce(new.last_lesson, 99) < coalesce(old.last_lesson, 99)
    then
        perform record_protection('absence-note-cut', new.id::text, new.person_id, null, new.school_id, facts);
    else
        perform amend_protection('absence-note-cut', new.id::text, facts);
    end if;
    return null;
end
$$;
create or replace trigger protects after update on absence_note for each row
    when (not old.ended and greatest(old.until_on, new.until_on) >= current_date - 1
        and (old.ended, old.from_on, old.until_on, old.first_lesson, old.last_lesson, old.leaves_at)
            is distinct from (new.ended, new.from_on, new.until_on, new.first_lesson, new.last_lesson, new.leaves_at))
    execute function record_note_protection();

create or replace function record_calendar_protection() returns trigger language plpgsql set search_path from current as $$
begin
    perform record_protection('calendar-link-revoked', new.id::text, new.person_id, new.child_id, null, null);
    return null;
end
$$;
create or replace trigger protects after update of ended on calendar_link for each row
    when (new.ended > old.ended) execute function record_calendar_protection();

-- The digest tells whether a backup has the code word that the family has now.
create or replace function record_enrolment_protection() returns trigger language plpgsql set search_path from current as $$
declare
    facts jsonb := jsonb_build_object('by', new.set_by, 'digest', case when new.presence = 'codeWord' then md5(new.code_word_hash) end);
begin
    if new.presence = 'name' then
        perform cancel_protection('enrolment-restricted', new.person_id::text);
    elsif old.presence = 'forbidden' then
        perform amend_protection('enrolment-restricted', new.person_id::text, facts);
    else
        perform record_protection('enrolment-restricted', new.person_id::text, new.person_id, null, null, facts);
    end if;
    return null;
end
$$;
create or replace trigger protects after update on child_certificate for each row
    when ((old.presence, old.code_word_hash) is distinct from (new.presence, new.code_word_hash))
    execute function record_enrolment_protection();
