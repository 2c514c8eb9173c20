-- Papers keep the names of their day; the school's letterhead; certificates of study.

-- A name that somebody had until a moment.
create table former_name (
    person_id uuid not null references person (id),
    changed_at timestamptz not null,
    surname text not null,
    given_name text not null,
    patronymic text,
    search_name text not null,
    -- The schools that knew the person by it. A school to which he comes later is not told.
    school_ids uuid[] not null,
    primary key (person_id, changed_at)
);

create function person_changes_name() returns trigger language plpgsql as $$
begin
    if new.surname = '—' then
        delete from former_name where person_id = new.id;
    elsif old.surname <> '—' then
        insert into former_name (person_id, changed_at, surname, given_name, patronymic, search_name, school_ids)
        values (old.id, clock_timestamp(), old.surname, old.given_name, old.patronymic, old.search_name, array(
            select school_id from book_entry where person_id = old.id
            union select school_id from pupil where person_id = old.id
            union select school_id from role_held where person_id = old.id
            union select u.school_id from guardianship g join pupil u on u.person_id = g.child_id
                where g.guardian_id = old.id and not g.ended))
        on conflict do nothing;
    end if;
    return null;
end
$$;
create trigger person_changes_name after update of surname, given_name, patronymic on person for each row
    when ((old.surname, old.given_name, old.patronymic) is distinct from (new.surname, new.given_name, new.patronymic))
    execute function person_changes_name();

-- The letterhead and the standing sentences of a school's papers.
create table school_wording (
    school_id uuid primary key references school (id),
    wording jsonb not null
);

-- The head that a paper of each school gets now.
create view present_head as
select s.id as school_id, s.name as school_name, w.wording,
    (select r.person_id from role_held r where r.school_id = s.id and r.role = 'director' and not r.ended
        order by r.id limit 1) as signer_id
from school s left join school_wording w on w.school_id = s.id;

-- A paper names people as they were called at `names_at`, and has the head of that moment.
alter table pupil_order
    add column names_at timestamptz not null default clock_timestamp(),
    add column school_name text,
    add column wording jsonb,
    add column signer_id uuid references person (id);

create function paper_takes_head() returns trigger language plpgsql as $$
begin
    select school_name, wording, signer_id into new.school_name, new.wording, new.signer_id
    from present_head where school_id = new.school_id;
    return new;
end
$$;
create trigger paper_takes_head before insert or update of names_at on pupil_order
    for each row execute function paper_takes_head();
update pupil_order set names_at = now();

-- A certificate for a present pupil. A school counts them from 1 in each calendar year; a row is never deleted.
create table study_certificate (
    id uuid primary key,
    school_id uuid not null references school (id),
    person_id uuid not null references person (id),
    class_id uuid not null references class (id),
    -- The order that admitted the pupil.
    order_id uuid references pupil_order (id),
    year integer not null,
    number integer not null,
    issued_on date not null,
    issued_by uuid references person (id),
    names_at timestamptz not null default clock_timestamp(),
    school_name text,
    wording jsonb,
    signer_id uuid references person (id),
    constraint study_certificate_number unique (school_id, year, number)
);
create index study_certificate_by_person on study_certificate (person_id);
create trigger paper_takes_head before insert on study_certificate for each row execute function paper_takes_head();

-- A family has ordered one.
create table study_certificate_request (
    person_id uuid not null references person (id),
    school_id uuid not null references school (id),
    asked_on date not null,
    -- The day on which the family was told to collect it.
    ready_on date,
    primary key (person_id, school_id, asked_on)
);
create unique index study_certificate_request_open on study_certificate_request (school_id, person_id)
    where ready_on is null;
