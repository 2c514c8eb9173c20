-- What its school calls a device, where `name` had to differ: that stands in routing keys and sign-ins, which all schools share.
alter table device add column own_name text;
create unique index device_own_name_is_unique on device (school_id, coalesce(own_name, name));
