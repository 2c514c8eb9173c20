alter table till add column heard_at timestamptz;
comment on column till.heard_at is 'When the till last presented its key or fetched its offline data, to the minute; null before that.';
