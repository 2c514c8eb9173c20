create table data_policy (
    id uuid primary key,
    school_id uuid not null references school (id),
    operator_name text not null,
    address text not null,
    -- The person who answers for personal data, with a way to reach him, as the school publishes it.
    responsible text not null,
    body text not null,
    link text,
    published_at timestamptz not null,
    published_by uuid not null,
    constraint data_policy_not_empty check (body <> '' or link is not null)
);
comment on table data_policy is 'One row is one edition of a school''s policy on personal data; the newest holds.';
create index data_policy_of_school on data_policy (school_id, published_at);

alter table consent_text add column is_from_policy boolean not null default false;
comment on column consent_text.is_from_policy is 'Whether the text was filled in from the school''s data policy, and not written by hand.';

alter table consent add column signed_on date, add column recorded_by uuid, add column cancelled_at timestamptz;
comment on column consent.signed_on is 'The date of a paper consent, which the office has recorded; null for a decision made in the portal.';
comment on column consent.cancelled_at is 'When the office took back its record of a paper consent as a mistake.';

drop trigger consent_never_changes on consent;
create trigger consent_never_changes
    before delete or truncate or update of id, text_id, person_id, given, at, by_person_id, signed_on, recorded_by on consent
    for each statement execute function consent_is_only_written();
