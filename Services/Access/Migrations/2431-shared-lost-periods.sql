-- Older periods hold no building's passages back, and would only put a notice on the staff's first pages.
insert into lost_writes (starts_at, ends_at)
select starts_at, ends_at from lost_period where ends_at > now() - interval '2 days'
on conflict do nothing;

drop table lost_period;
create view lost_period as select starts_at, ends_at from lost_writes;
comment on view lost_period is 'The name under which release 1.2.0 reads and writes `lost_writes`.';
