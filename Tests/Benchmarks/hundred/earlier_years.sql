-- Every school gets the terms and the timetable of this year in each of the four years before it.
insert into journal.term (id, school_id, name, starts_on, ends_on, grades)
select gen_random_uuid(), school_id, name, starts_on - back * interval '1 year', ends_on - back * interval '1 year', grades
from journal.term, generate_series(1, 4) as back;

insert into journal.timetable_line (id, school_id, group_id, weekday, number, subject, rooms, teacher_ids, weeks, from_on, until_on)
select gen_random_uuid(), school_id, group_id, weekday, number, subject, rooms, teacher_ids, weeks, year.first, year.last
from (select min(day) as first, max(day) as last from school_day where back > 0 group by back) year, journal.timetable_line
where until_on is null order by year.first, school_id;
analyze journal.term, journal.timetable_line;
