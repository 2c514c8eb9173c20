-- From which day to which a pupil was in each of his classes. A first day is null where he came before the school's records began.
alter table pupil
    add column since_on date,
    -- When the row was made; null for rows that are older than this column.
    add column added_on date;
alter table pupil alter column added_on set default current_date;

create table past_class (
    person_id uuid not null references person (id),
    school_id uuid not null references school (id),
    class_id uuid not null references class (id),
    from_on date,
    until_on date not null,
    primary key (person_id, until_on),
    constraint past_class_ends_after_it_began check (until_on >= from_on)
);
create index past_class_by_class on past_class (class_id);

-- Directory has noted the moment of each change so far.
update pupil u set since_on = (d.placed_at at time zone s.time_zone)::date
from directory_pupil d join school s on s.id = d.school_id
where d.id = u.person_id and d.class_id = u.class_id and d.placed_at is not null and not u.ended;

insert into past_class (person_id, school_id, class_id, from_on, until_on)
select * from (
    select d.person_id, d.school_id, d.class_id, (d.from_at at time zone s.time_zone)::date as from_on,
        (d.until_at at time zone s.time_zone)::date - 1 as until_on
    from directory_past_class d join person p on p.id = d.person_id join school s on s.id = d.school_id join class c on c.id = d.class_id
) stay
where from_on is null or from_on <= until_on
on conflict do nothing;

-- Every change of class counts from today, whichever statement makes it: a list, a page, a transfer or an older program.
-- A class that is left on the day of entering it leaves no trace, and who returns without a day's gap was never away.
create function pupil_changes_class() returns trigger language plpgsql as $$
declare
    today date := (select (now() at time zone time_zone)::date from school where id = new.school_id);
    resumed date;
begin
    if not old.ended and old.class_id is not null and (old.since_on is null or old.since_on < today) then
        insert into past_class (person_id, school_id, class_id, from_on, until_on)
        values (old.person_id, old.school_id, old.class_id, old.since_on, today - 1)
        on conflict do nothing;
    end if;
    if new.ended or new.class_id is null then
        new.since_on := null;
    else
        delete from past_class where person_id = new.person_id and class_id = new.class_id and until_on = today - 1
        returning from_on into resumed;
        new.since_on := case when found then resumed else today end;
    end if;
    return new;
end
$$;

create trigger pupil_changes_class before update on pupil for each row
    when ((old.class_id, old.ended) is distinct from (new.class_id, new.ended))
    execute function pupil_changes_class();
