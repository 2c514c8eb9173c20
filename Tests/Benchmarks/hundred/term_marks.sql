-- Prints `:count` marks of the school `:school` in the last term of the year before this one, as a list for `journal import-marks`.
copy (
    select * from (
        select p.roster_number as pupil_number, d.day as date, l.number, l.subject, 3 + abs(hashtext(p.roster_number || d.day)) % 3 as value
        from journal.timetable_line l join journal.directory_class c on c.id = l.group_id and c.grade > 1
            join journal.directory_pupil p on p.class_id = c.id and not p.ended and p.placed_at is null
            join school_day d on d.back = 1 and d.term ~ '^4' and extract(isodow from d.day) = l.weekday
        where l.school_id = :'school' and l.until_on is null and l.subject <> 'ОРКСЭ'
            and not exists (select from journal.home_period h where h.pupil_id = p.id)
        order by hashtext(p.roster_number || d.day || l.number) limit :count) marks
    order by date, number
) to stdout with (format csv, header);
