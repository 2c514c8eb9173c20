create table audit_person (
    school_id uuid not null,
    person_id uuid not null,
    primary key (school_id, person_id)
);
comment on table audit_person is
    'One row is a person whom a school''s audit log mentions. A search by name begins here, so that it does not read the whole log.';

-- The trigger comes before the rows: it locks out writers until the table is filled. note_audit_people.sql is its living text.
create or replace function note_audit_people() returns trigger language plpgsql set search_path from current as $$
begin
    insert into audit_person (school_id, person_id)
    select school_id, person_id from unnest(new.schools) school_id, unnest(array[new.by_person_id, new.about_person_id]) person_id
    where person_id is not null order by 1, 2
    on conflict do nothing;
    return null;
end $$;
create or replace trigger audit_notes_people after insert on audit for each row execute function note_audit_people();

insert into audit_person (school_id, person_id)
select distinct school_id, person_id
from audit a, unnest(a.schools) school_id, unnest(array[a.by_person_id, a.about_person_id]) person_id
where person_id is not null;

-- A person's entries are read in the order of the log's pages.
drop index audit_by_about, audit_by_actor;
create index audit_by_about on audit (about_person_id, at desc, id desc);
create index audit_by_actor on audit (by_person_id, at desc, id desc);
