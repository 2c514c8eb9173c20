-- Whether a family's consent to information about the child's health holds (ID-38). Who has never decided has no row.
create table health_consent (
    person_id uuid primary key,
    holds boolean not null,
    version bigint not null
);
