-- A school that required the second step of six roles keeps that rule until it chooses the whole one.
alter table school add column second_factor_narrow boolean not null default false;
update school set second_factor_narrow = true where second_factor;

-- When the password or a code was last given inside the session.
alter table session add column proved_at timestamptz;

-- The token that the browser holds since somebody else has signed in there.
alter table device add column successor_hash bytea;
create index device_by_browser on device (coalesce(successor_hash, token_hash));

create index audit_of_bank_details on audit using gin (schools) where action = 'bank-details-changed';
