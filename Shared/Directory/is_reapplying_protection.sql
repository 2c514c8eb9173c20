-- revision 1
-- An act that is being applied again keeps its row, so recording, cancelling and amending do nothing meanwhile.
create or replace function is_reapplying_protection() returns boolean language sql stable as $$
    select coalesce(current_setting('zvonok.reapplying_protection', true) = 'yes', false)
$$;
