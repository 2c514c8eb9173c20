alter table directory_rights add column pickup_restrictions jsonb not null default '[]';
comment on column directory_rights.pickup_restrictions is 'The children whom the person may not take from school, with the days.';

-- Few people have such entries, so the questions about a child or a school read all of them.
create index directory_rights_restricted on directory_rights (id) where pickup_restrictions <> '[]';
create index directory_rights_former on directory_rights using gin (former_children jsonb_path_ops) where former_children <> '[]';
