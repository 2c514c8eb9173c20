-- In each year from `:newest` to `:oldest` years back, every 29th lesson has another teacher: about a thousand in a school.
-- This year's begin with the second term, so that the days that are published already stay as they are.
insert into journal.lesson_change (lesson_id, held_id, school_id, group_id, home_on, home_number, held_on, held_number, was_subject,
    was_teacher_ids, was_rooms, subject, teacher_ids, rooms, changed_by, changed_at)
select id, id, school_id, group_id, day, number, day, number, subject, teacher_ids, rooms, subject, substitutes, rooms, substitutes[1],
    least(day, date :'today' - 1)
from (
    select pg_temp.derived(l.group_id, 'lesson ' || d.day || '/' || l.number) as id, l.school_id, l.group_id, d.day, l.number, l.subject,
        l.teacher_ids, l.rooms, l.substitutes
    from (
        select *, row_number() over own as place, lag(teacher_ids, 1, teacher_ids) over own as substitutes
        from journal.timetable_line where until_on is null and teacher_ids <> '{}' window own as (partition by school_id order by id)) l
    join school_day d on extract(isodow from d.day)::integer = l.weekday and d.place % 29 = l.place % 29
    where d.back between :newest and :oldest and (d.back > 0 or d.term !~ '^1')
    order by d.day) changed;
analyze journal.lesson_change;
