alter table school add column allows_own_phones boolean not null default true;
comment on column school.allows_own_phones is 'Whether its staff may stay signed in on their own phones for 30 days.';

alter table session add column own_phone_until timestamptz;
comment on column session.own_phone_until is 'Until when a session on its owner''s phone lasts without being used; null for any other.';
