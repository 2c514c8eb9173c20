-- revision 1
-- Deletes all acts of a kind about a subject.
create or replace function cancel_protection(act text, about text) returns void language plpgsql set search_path from current as $$
begin
    if is_reapplying_protection() then return; end if;
    delete from protective_act where subject = about and kind = act;
end $$;
