-- The days that a pupil began in a class from which he was moved on that day. The first class of a day and school stays.
create table begun_day (
    person_id uuid not null references person (id),
    day date not null,
    school_id uuid not null references school (id),
    class_id uuid not null references class (id),
    primary key (person_id, day, school_id)
);

-- Notes the day whichever statement moves the pupil. A job that carries out what was ordered ahead sets `zvonok.moves_overnight`.
create function pupil_began_day() returns trigger language plpgsql as $$
begin
    if current_setting('zvonok.moves_overnight', true) is distinct from 'yes' then
        insert into begun_day (person_id, day, school_id, class_id)
        select old.person_id, today, id, old.class_id
        from school cross join lateral (select (now() at time zone time_zone)::date) as clock (today)
        where id = old.school_id
            -- A class that was entered today and is changed within the school was a mistake, and no day began in it.
            and not coalesce(old.since_on >= today and not new.ended and new.school_id = old.school_id, false)
        on conflict do nothing;
    end if;
    return null;
end
$$;

create trigger pupil_began_day after update on pupil for each row
    when (not old.ended and old.class_id is not null and (new.ended or new.class_id is distinct from old.class_id))
    execute function pupil_began_day();
