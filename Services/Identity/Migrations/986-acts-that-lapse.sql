-- The consents about a child of which the other services were last told that their givers have lost their rights.
create table consent_lapse (
    person_id uuid primary key references person (id),
    consent_ids uuid[] not null,
    -- How often that list has changed. It adds to the version of the published consent.
    turns bigint not null
);

-- Who ordered the certificate; unknown for a request of the previous release.
alter table study_certificate_request add column asked_by uuid references person (id);
