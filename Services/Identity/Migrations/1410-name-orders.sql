-- The answers to a preview's questions about which word of a name is the surname.
alter table list_completion add column name_orders jsonb not null default '{}';
