-- A number means somebody within one school. `person.roster_number` repeats one of a person's numbers: a pupil's at his present school,
-- an adult's first.
create table list_number (
    school_id uuid not null references school (id),
    number text not null,
    person_id uuid not null,
    -- He brought it from another school, and no list of this one has named him by it: it makes way for the school's own numbers.
    is_borrowed boolean not null default false,
    -- While numbers spanned schools, a list took him by this number from the school named here, and may have meant somebody else.
    taken_from uuid references school (id),
    constraint list_number_once primary key (school_id, number),
    constraint list_number_one_per_school unique (person_id, school_id)
);
create index list_number_by_number on list_number (lower(number));

alter table person drop constraint person_roster_number_once;
create index person_by_number on person (roster_number);

with place as (
    select person_id, school_id from pupil
    union select person_id, school_id from past_class
    union select person_id, school_id from book_entry where person_id is not null
    union select child_id, from_school_id from transfer
), stay as (
    select place.*, strpos(p.roster_line, '|' || s.code || '|') = 0 and exists (
        select from transfer t where t.child_id = p.id and t.to_school_id = s.id and t.from_school_id <> s.id and t.moved_on is not null
    ) as is_borrowed
    from place join person p on p.id = place.person_id join school s on s.id = place.school_id
), tie as (
    select * from stay
    union all
    select g.guardian_id, stay.school_id, stay.is_borrowed or g.source <> 'roster'
    from guardianship g join stay on stay.person_id = g.child_id where g.source <> 'family'
    union all
    select r.person_id, r.school_id, r.source <> 'roster' and (p.kind <> 'staff'
        or r.school_id <> (select f.school_id from role_held f where f.person_id = p.id order by f.id limit 1))
    from role_held r join person p on p.id = r.person_id
)
insert into list_number (school_id, number, person_id, is_borrowed)
select tie.school_id, p.roster_number, p.id, bool_and(tie.is_borrowed) and count(*) over (partition by p.id) > 1
from tie join person p on p.id = tie.person_id where p.roster_number is not null group by tie.school_id, p.id;

-- Pupils who changed their school without a transfer, and adults whom a list took after another school had let them go.
with listed as (
    select person_id, school_id, ended from role_held where source = 'roster' or ended
    union all
    select g.guardian_id, u.school_id, g.ended from guardianship g join pupil u on u.person_id = g.child_id where g.source = 'roster'
), adult as (
    select person_id, school_id, bool_and(ended) as ended from listed group by person_id, school_id
), taken as (
    select u.person_id, u.school_id, o.school_id as from_school
    from pupil u join list_number o on o.person_id = u.person_id and o.school_id <> u.school_id
    where not exists (
        select from transfer t
        where t.child_id = u.person_id and t.from_school_id = o.school_id and t.to_school_id <> o.school_id and t.moved_on is not null)
    union all
    select here.person_id, here.school_id, there.school_id
    from adult here join adult there on there.person_id = here.person_id where there.ended and not here.ended
)
update list_number n set taken_from = taken.from_school from taken where n.person_id = taken.person_id and n.school_id = taken.school_id;

-- Deferred: an import claims a number before it makes the person, so that two imports at once make one.
alter table list_number add foreign key (person_id) references person (id) deferrable initially deferred;

-- Whoever comes to another school keeps his number there if it is free, and gets a made one if not.
create function borrow_number(who uuid, at_school uuid) returns void language plpgsql as $$
declare
    wanted text;
begin
    while at_school is not null and not exists (select from list_number where person_id = who and school_id = at_school) loop
        wanted := case when wanted is null then (select roster_number from person where id = who) else '0-' || nextval('number_made_here') end;
        exit when wanted is null;
        insert into list_number (school_id, number, person_id, is_borrowed) values (at_school, wanted, who, true) on conflict do nothing;
    end loop;
end
$$;

create function person_comes_to_school() returns trigger language plpgsql as $$
begin
    if tg_table_name = 'guardianship' then
        perform borrow_number(new.guardian_id, (select school_id from pupil where person_id = new.child_id));
    else
        perform borrow_number(new.person_id, new.school_id);
    end if;
    if tg_table_name = 'pupil' then
        update person p set roster_number = n.number from list_number n
        where p.id = new.person_id and n.person_id = p.id and n.school_id = new.school_id and p.roster_number <> n.number;
        perform borrow_number(guardian_id, new.school_id) from guardianship where child_id = new.person_id and not ended and source <> 'family';
    end if;
    return null;
end
$$;

create trigger pupil_comes_to_school after update of school_id on pupil for each row
    when (old.school_id <> new.school_id) execute function person_comes_to_school();
create trigger staff_comes_to_school after insert or update of person_id, school_id on role_held for each row
    execute function person_comes_to_school();
create trigger guardian_comes_to_school after insert or update of source, ended on guardianship for each row
    when (new.source <> 'family' and not new.ended) execute function person_comes_to_school();

-- A forgotten guardian's number is barred at his own schools. The log says which they were; where it does not, at all of today's.
alter table forgotten_number drop constraint forgotten_number_pkey, add column school_id uuid references school (id);
with known as (
    select f.*, array(select unnest(a.schools) from audit a where a.at = f.forgotten_at and a.action = 'erased') as schools
    from forgotten_number f
)
insert into forgotten_number (number_hash, forgotten_at, school_id)
select known.number_hash, known.forgotten_at, s.id from known join school s on s.id = any(known.schools) or known.schools = '{}';
delete from forgotten_number where school_id is null;
alter table forgotten_number add primary key (school_id, number_hash);
