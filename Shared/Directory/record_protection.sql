-- revision 1
-- Adds an act; several may share a subject. Without a school it takes that of the pupil among the two people, or the first one's.
create or replace function record_protection(act text, about text, who uuid, other uuid, school uuid, facts jsonb) returns void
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
