-- Correcting entries: what was posted stays, and the difference to what is owed is a row here.
create table correction (
    id          uuid primary key,                   -- also of the movement that it posts
    subject     text not null,                      -- meal, certificate, debt
    school_id   uuid not null,                      -- or the register of certificates
    about_id    uuid not null,                      -- the charge, contract or account that is corrected
    account_id  uuid,                               -- the child's
    day         date not null,                      -- that is corrected
    month       date not null,                      -- the first day of the accounting month in which it stands
    amount      bigint not null,                    -- what the child's account, or else the payee, gains
    cause       text,
    reason      text not null constraint correction_reason_given check (reason <> ''),
    made_by     uuid not null,
    made_at     timestamptz not null
);
create index correction_of_school on correction (school_id, made_at);
create index correction_about on correction (about_id);
create index correction_of_account on correction (account_id, made_at);
create trigger correction_never_changes before update or delete or truncate on correction
    for each statement execute function refuse_change();
