alter table attached_file add column may_hold_place boolean not null default false;
comment on column attached_file.may_hold_place is 'Whether its metadata could not be removed, so that it may name the place where it was taken.';
