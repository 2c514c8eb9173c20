-- A pupil's period that is, or was, heading for a failing mark in a subject, as it was last published.
create table term_risk (
    -- Follows from pupil, period and subject.
    id uuid primary key,
    person_id uuid not null,
    class_id uuid not null,
    told jsonb not null,
    -- How many marks and missed lessons it rested on.
    entries integer not null,
    ended_at timestamptz
);
create index term_risk_of_person on term_risk (person_id);
create index term_risk_standing on term_risk (class_id) where ended_at is null;

-- Classes whose risks are to be looked at. One may stand here many times, so that no two writers wait for each other.
create table risk_check (
    id uuid primary key default gen_random_uuid(),
    class_id uuid not null,
    due_at timestamptz not null default 'epoch',
    -- What this look finds is sent to nobody.
    is_quiet boolean not null default false
);
create index risk_check_of_class on risk_check (class_id);
create index risk_check_due on risk_check (due_at);

-- A period's mark ends its risk.
create function check_risks_of_result() returns trigger language plpgsql set search_path from current as $$
begin
    insert into risk_check (class_id) select distinct class_id from term_risk where person_id = new.person_id and ended_at is null;
    return null;
end
$$;
create trigger result_ends_risk after insert or update on result for each row execute function check_risks_of_result();

insert into risk_check (class_id, is_quiet) select distinct class_id, true from lesson where day > current_date - 200;
