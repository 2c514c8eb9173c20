-- The last day of a guardianship that has ended. What the guardian ordered or permitted for later days does not hold.
alter table guardianship add column last_on date;
create index guardianship_ended on guardianship (child_id) where ended;

-- Yesterday at a child's school.
create function yesterday_of(child uuid) returns date language sql stable as $$
    select (now() at time zone coalesce(
        (select s.time_zone from pupil u join school s on s.id = u.school_id where u.person_id = child),
        'Europe/Moscow'))::date - 1
$$;

-- Nobody wrote down when these ended. With yesterday, every past act stands and every coming one lapses.
update guardianship set last_on = least(until_on, yesterday_of(child_id)) where ended;

-- The school office has ended a parent's rights to a child by a document. A cancelled entry stays as a record.
create table rights_ending (
    id uuid primary key,
    guardian_id uuid not null references person (id),
    child_id uuid not null references person (id),
    school_id uuid not null references school (id),
    -- The first day without rights.
    from_on date not null,
    paper_kind text not null,
    paper_number text not null,
    paper_on date not null,
    entered_at timestamptz not null,
    entered_by uuid not null references person (id),
    -- When the guardianship was ended, which happens once `from_on` has come.
    carried_out_at timestamptz,
    -- What a cancellation gives back: the first place among the parents, and the class of a withdrawn request for a transfer.
    was_primary boolean not null default false,
    asked_class_id uuid references class (id),
    cancelled_at timestamptz,
    cancelled_by uuid references person (id)
);
create unique index rights_ending_once on rights_ending (child_id, guardian_id) where cancelled_at is null;
create index rights_ending_by_guardian on rights_ending (guardian_id);
create index rights_ending_by_child on rights_ending (child_id);
create index rights_ending_due on rights_ending (from_on) where carried_out_at is null and cancelled_at is null;

-- A trigger does both jobs, so that they are done for every writer, a copy of the previous release included.
create function guardianship_keeps_its_end() returns trigger language plpgsql as $$
begin
    if new.ended then
        new.last_on := coalesce(new.last_on,
            case when new.ended_by = 'term' then new.until_on end, least(new.until_on, yesterday_of(new.child_id)));
        return new;
    end if;
    -- Nothing brings back a parent whose rights the office has ended.
    if exists (select from rights_ending e where e.child_id = new.child_id and e.guardian_id = new.guardian_id
            and e.cancelled_at is null and e.carried_out_at is not null) then
        return null;
    end if;
    new.last_on := null;
    return new;
end
$$;
create trigger guardianship_keeps_its_end before insert or update of ended on guardianship
    for each row execute function guardianship_keeps_its_end();
