-- The make of a device and how it is set up (`DeviceSettings`). What is left out is as it was for devices from before.
alter table device add column settings jsonb not null default '{}';
-- A ZKTeco terminal says nothing of itself but its serial number, and a Sigur server only the number of an access point.
create unique index device_serial_is_unique on device ((settings ->> 'serial')) where not ended and settings ->> 'make' = 'zkteco';
create unique index device_access_point_is_unique on device ((coalesce(settings ->> 'server', name)), (settings ->> 'serial'))
    where not ended and settings ->> 'make' = 'sigur';

-- The last messages of each device, for its installer.
create table device_message (
    id bigint generated always as identity primary key,
    device_id uuid not null,
    received_at timestamptz not null,
    kind text not null,
    -- Its beginning. It may hold the number of a card, so it is emptied after a day.
    body text not null,
    -- What was wrong with it; null: nothing.
    fault text
);
create index device_message_of_device on device_message (device_id, received_at);

-- The last time that each device was silent when it should not be.
create table device_silence (
    device_id uuid primary key,
    id uuid not null constraint device_silence_id_is_unique unique,
    since timestamptz not null,
    version bigint not null default 1,
    ended boolean not null default false
);
