-- The former account numbers of the rows that are set aside, without leading zeros.
alter table opening_list add column set_aside_numbers text[] not null default '{}';
