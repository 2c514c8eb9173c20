-- An order stands in the books of the year that it concludes, and of the year in which it takes effect.
create function touch_archive_by_order() returns trigger language plpgsql set search_path from current as $$
begin
    insert into archive_touch (school_id, year)
    select y.school_id, y.year from closed_year y
    where y.school_id = new.school_id and (
        y.year in (new.year, old.year) or new.effective_on between make_date(y.year, 7, 1) and make_date(y.year + 1, 8, 31)
        or old.effective_on between make_date(y.year, 7, 1) and make_date(y.year + 1, 8, 31));
    return null;
end $$;

create trigger pupil_order_touches_archive after insert or update on pupil_order for each row execute function touch_archive_by_order();
