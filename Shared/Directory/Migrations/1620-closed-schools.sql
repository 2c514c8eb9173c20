alter table directory_school add column closed_on date;
comment on column directory_school.closed_on is 'The first day on which the school is closed; null for an open one.';
alter table directory_school add column closed_at timestamptz;
comment on column directory_school.closed_at is 'When that day begins at the school. The server may not know the school''s time zone.';
alter table directory_school add column former_names jsonb;
comment on column directory_school.former_names is 'The earlier names as SchoolChanged has them, the oldest first; null for none.';
