alter table school add column closed_on date;
comment on column school.closed_on is 'The first day on which the school is closed. Unlike ended, it leaves the staff their access.';

create table closing_preview (
    id uuid primary key,
    -- The event SchoolBalancesReported; null until it has come.
    balances jsonb
);
comment on table closing_preview is
    'One row is a question to Ledger about a school''s balances, for as long as the command that asks waits for the answer.';

create table former_school_name (
    school_id uuid not null references school (id),
    until timestamptz not null,
    name text not null,
    primary key (school_id, until)
);
comment on table former_school_name is
    'One row is a name that a school had until a moment. Documents of that time still bear it.';

create function note_former_school_name() returns trigger language plpgsql as $$
begin
    insert into former_school_name (school_id, until, name) values (old.id, clock_timestamp(), old.name);
    return new;
end
$$;
create trigger school_changes_name after update of name on school for each row when (old.name <> new.name)
    execute function note_former_school_name();
