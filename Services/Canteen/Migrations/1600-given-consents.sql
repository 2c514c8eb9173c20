alter table health_consent add column is_given boolean;
comment on column health_consent.is_given is 'Whether a guardian''s consent stands; diets are shown without one too. Null from an older Identity.';
