-- revision 1
-- Replaces the details of all acts of a kind about a subject, which keep their times.
create or replace function amend_protection(act text, about text, facts jsonb) returns void language plpgsql set search_path from current as $$
begin
    if is_reapplying_protection() then return; end if;
    update protective_act set details = facts where subject = about and kind = act;
end $$;
