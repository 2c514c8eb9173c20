-- revision 1
-- Keeps directory_stay equal to its sources, whoever writes them: also a copy of the service that knows no such table.
-- A change of year and a pupil's state arrive through different queues. The school's lock makes the later one see the earlier.
create or replace function keep_stays() returns trigger language plpgsql set search_path from current as $$
declare
    pupils uuid[];
    schools uuid[];
begin
    if tg_table_name = 'directory_coming_year' then
        pupils := coalesce(old.pupil_ids, '{}') || coalesce(new.pupil_ids, '{}');
        schools := array[coalesce(new.school_id, old.school_id)];
        if pupils = '{}' then return null; end if;
        perform pg_advisory_xact_lock(hashtextextended(current_schema() || ' stays ' || schools[1], 0));
        schools := schools || array(select distinct school_id from directory_pupil where id = any(pupils));
    else
        if tg_table_name = 'directory_past_class' then
            pupils := array(select distinct person_id from changed);
        elsif tg_op = 'UPDATE' then
            pupils := array(
                select id from (
                    select id, school_id, class_id, ended, placed_at, coming_moves from changed
                    except select id, school_id, class_id, ended, placed_at, coming_moves from unchanged) moved);
        else
            pupils := array(select id from changed);
        end if;
        if pupils = '{}' then return null; end if;
        schools := array(select distinct school_id from directory_pupil where id = any(pupils) order by 1);
        perform pg_advisory_xact_lock_shared(hashtextextended(current_schema() || ' stays ' || school, 0)) from unnest(schools) school;
    end if;
    perform rebuild_stays(pupils, schools);
    return null;
end $$;
create or replace trigger stays_of_new_pupils after insert on directory_pupil
    referencing new table as changed for each statement execute function keep_stays();
create or replace trigger stays_of_moved_pupils after update on directory_pupil
    referencing old table as unchanged new table as changed for each statement execute function keep_stays();
create or replace trigger stays_of_removed_pupils after delete on directory_pupil
    referencing old table as changed for each statement execute function keep_stays();
create or replace trigger stays_of_new_past after insert on directory_past_class
    referencing new table as changed for each statement execute function keep_stays();
create or replace trigger stays_of_changed_past after update on directory_past_class
    referencing new table as changed for each statement execute function keep_stays();
create or replace trigger stays_of_removed_past after delete on directory_past_class
    referencing old table as changed for each statement execute function keep_stays();
create or replace trigger stays_of_coming_year after insert or update or delete on directory_coming_year
    for each row execute function keep_stays();
