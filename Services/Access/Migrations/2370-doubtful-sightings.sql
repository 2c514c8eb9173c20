alter table roll_call_sighted add column is_doubtful boolean not null default false;
comment on column roll_call_sighted.is_doubtful is 'Whether nobody had named him as present, and only his cell in a register was empty.';
