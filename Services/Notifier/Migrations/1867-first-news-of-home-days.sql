-- A change of days at home is told as a change only to those who have heard of the days.
alter table home_days_told add column announced_at timestamptz;
comment on column home_days_told.announced_at is 'When a notice first told the days; null if the family may have known them without one.';
