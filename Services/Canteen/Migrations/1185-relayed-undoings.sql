-- A sale and its undoing may lie in different shifts, and a colleague may have sent only one of them.
alter table relayed_sale
    add column is_undoing boolean not null default false,
    drop constraint relayed_sale_pkey,
    add primary key (sale_id, sent_by, is_undoing);
