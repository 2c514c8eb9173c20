-- A transfer that the receiving side has accepted for a later day stays «asked» until that day.
alter table transfer
    add column accepted_from date,
    add column accepted_by uuid references person (id),
    add column accepted_at timestamptz,
    add constraint transfer_accepted_by_somebody
        check ((accepted_from is null) = (accepted_by is null) and (accepted_by is null) = (accepted_at is null));
