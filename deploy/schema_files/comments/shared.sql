-- Comments on released tables that every service has. Only `deploy/schema` applies them, to each schema of its temporary database.

comment on table directory_school is 'One row is a copy of a school or municipality, as Identity has last published it.';
comment on table directory_class is 'One row is a copy of a class, as Identity has last published it.';
comment on table directory_pupil is
    'One row is a copy of a pupil''s school, class and account numbers, as Identity has last published them; `id` is the person''s id.';
comment on table directory_signing_key is 'One row is a public key of Identity, with which the service verifies tokens.';
comment on table directory_ended_session is
    'One row is a recently ended session, whose tokens the service refuses even if they have not expired.';
comment on table directory_group_teacher is
    'One row says that a teacher teaches one subject to one group for a span of days, as Journal has published it.';
comment on table living_text is
    'One row is a repeatable migration, the SQL file of a function or view, with the revision that was last applied to this schema.';
comment on table migration is
    'One row is a numbered migration that has been applied to this schema; `series` is the service or shared module that it belongs to.';
