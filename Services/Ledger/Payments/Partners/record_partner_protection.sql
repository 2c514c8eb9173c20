-- revision 1
-- Records the acts that LedgerService.protections applies again after a restore.
-- A new key is two acts: a restore revokes the old one again, and names the new one, which it does not bring back.
create or replace function record_partner_protection() returns trigger language plpgsql set search_path from current as $$
declare
    facts jsonb := jsonb_build_object('title', new.name);
begin
    perform cancel_protection('partner-key-issued', new.name);
    if old.revoked_at is null then perform record_protection('partner-key-revoked', new.name, null, null, null, facts); end if;
    if new.revoked_at is null then perform record_protection('partner-key-issued', new.name, null, null, null, facts); end if;
    return null;
end
$$;
create or replace trigger protects after update on partner for each row
    when (old.revoked_at is null and new.revoked_at is not null or old.password_hash <> new.password_hash)
    execute function record_partner_protection();
