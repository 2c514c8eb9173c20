-- revision 1
-- Records the acts that LedgerService.protections applies again after a restore.
-- A limit that is raised again may still be below the backup's, so its acts stay, with the new sum.
create or replace function record_limit_protection() returns trigger language plpgsql set search_path from current as $$
declare
    facts jsonb := jsonb_build_object('limit', new.limit_after, 'by', new.by_id);
begin
    if new.limit_after is null then
        perform cancel_protection('daily-limit-lowered', new.account_id::text);
    elsif new.limit_after > new.limit_before then
        perform amend_protection('daily-limit-lowered', new.account_id::text, facts);
    else
        perform record_protection('daily-limit-lowered', id::text, person_id, null, school_id, facts)
        from meals_account where id = new.account_id;
    end if;
    return null;
end
$$;
create or replace trigger protects after insert on limit_change for each row execute function record_limit_protection();
