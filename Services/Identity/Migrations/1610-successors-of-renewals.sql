alter table renewal add column parent_hash bytea, add column replaced_at timestamptz;
comment on column renewal.parent_hash is 'The token for which this one was issued; null for a session''s first token, and from an older version.';
comment on column renewal.replaced_at is 'When its parent was presented again while this token was unused. Using it afterwards ends the session.';
