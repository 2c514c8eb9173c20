-- What a device has sent under its former name is still its own for a while.
alter table device add column former_name text, add column renamed_at timestamptz;
create index device_by_former_name on device (former_name) where former_name is not null;
