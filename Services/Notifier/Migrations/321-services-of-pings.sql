-- Pings are claimed for each service apart: 'gateway', or the last two labels of a push service's host.
alter table ping add column service text not null default '', add column is_urgent boolean not null default false;
update ping p set is_urgent = kind in ('passages', 'absences'), service = coalesce(
    (select substring(split_part(d.address, '/', 3) from '(?:[^.]+[.])?[^.]+$') from push_device d where d.id = p.device_id), channel)
where ended_at is null;
drop index ping_due;
create index ping_due on ping (service, is_urgent, try_after) where ended_at is null;

-- When its push service said that the subscription is over. The row stays for a while, so that its owner can be told.
alter table push_device add column gone_at timestamptz;
create index push_device_gone on push_device (gone_at) where gone_at is not null;
create index push_device_of_session on push_device (session_id);
