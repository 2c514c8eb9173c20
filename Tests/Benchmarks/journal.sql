-- A school's past in Journal's tables, by its timetable: the lessons and absences since the last school year began, and 900,000 marks of
-- the last 170 school days for 1,200 pupils, with the results of the periods that are over.
set search_path = journal;
set work_mem = '128MB';
-- No checks of references, and no triggers but those of the sums of marks: the columns that they fill are given here.
set session_replication_role = replica;
select setseed(0.41);

-- `UUID.derived`.
create function pg_temp.derived(parent uuid, name text) returns uuid language sql immutable as $$
    select encode(set_byte(set_byte(word, 6, get_byte(word, 6) & 15 | 128), 8, get_byte(word, 8) & 63 | 128), 'hex')::uuid
    from substring(sha256(uuid_send(parent) || convert_to(name, 'UTF8')) for 16) as word
$$;

create temporary table school_day as
select day::date, row_number() over (order by day desc) as ago
from term, generate_series(starts_on, least(ends_on, current_date - 1), '1 day') as day where extract(isodow from day) <= 5;

create temporary table pupil as
select p.id, p.class_id, c.grade, row_number() over (order by p.roster_number) as place, 2.9 + 2.1 * random() as level
from directory_pupil p join directory_class c on c.id = p.class_id;

-- Every sixtieth came within these two years.
update directory_pupil p set placed_at = (select day from school_day where ago = 1 + pupil.place / 60 * 8) + time '12:00'
from pupil where pupil.id = p.id and pupil.place % 60 = 0;
select rebuild_stays(array_agg(id), array[school_id]) from directory_pupil group by school_id;

insert into study_group_member (group_id, person_id)
select g.id, pupil.id from study_group g join pupil on pupil.class_id = g.class_ids[1]
where g.kind = 'subgroup' and g.title like '%' || 1 + pupil.place % 2 || ' группа%';
insert into directory_group_member (group_id, person_id) select group_id, person_id from study_group_member;

insert into lesson (id, school_id, class_id, group_id, day, number, subject, topic, homework, work, weight, recorded_by, recorded_at, called_at)
select pg_temp.derived(l.group_id, 'lesson ' || d.day || '/' || l.number), l.school_id, g.class_ids[1], nullif(g.id, g.class_ids[1]), d.day,
    l.number, l.subject, 'Решение задач и повторение пройденного, часть ' || 1 + d.ago % 9, '§ ' || 1 + d.ago % 50 || ', вопросы 1–4 письменно',
    case when d.ago % 20 = l.number then 'Контрольная работа' end, case when d.ago % 20 = l.number then 2 else 1 end, l.teacher_ids[1],
    d.day + time '14:00', d.day + time '14:00'
from school_day d join timetable_line l on l.weekday = extract(isodow from d.day) join study_group g on g.id = l.group_id
order by d.day, l.number;

-- Each pupil at each of his lessons. Of a hundred weeks he is ill in four, and he misses some days and lessons besides.
create temporary table seat as
select l.id as lesson_id, l.day, l.subject, l.recorded_by, pupil.id as person_id, pupil.level, case
        when abs(hashint8(pupil.place * 1000 + (l.day - date '2001-01-01') / 7) % 100) < 4 then 'illness'
        when abs(hashint8(pupil.place * 100000 + (l.day - date '2001-01-01')) % 100) < 2 then 'valid'
        when random() < 0.015 then (array['open', 'notValid', 'late'])[1 + pupil.place % 3] end as away
from lesson l join pupil on pupil.class_id = l.class_id join directory_pupil p on p.id = pupil.id
    left join study_group_member m on m.group_id = l.group_id and m.person_id = pupil.id
where (l.group_id is null or m.person_id is not null) and (p.placed_at is null or p.placed_at::date <= l.day);

insert into attendance (id, lesson_id, person_id, state, reason, noted_at, lesson_day)
select gen_random_uuid(), lesson_id, person_id, case when away in ('illness', 'valid') then 'excused' when away = 'late' then away else 'absent' end,
    case when away not in ('open', 'late') then away end, day + time '14:00', day
from seat where away is not null order by day, lesson_id;

insert into mark (id, lesson_id, person_id, value, given_by, given_by_name, given_at, lesson_day, lesson_subject)
select gen_random_uuid(), lesson_id, person_id, least(5, greatest(2, round(level + 2 * random() - 1)))::text, recorded_by, 'А. П. Иванова',
    day + time '14:00', day, subject
from (
    select * from seat where away is null and day >= (select min(day) from school_day where ago <= 170)
    order by random() limit 750 * (select count(*) from pupil)) as marked
order by day, lesson_id;

create temporary table period as
with quarter as (select extract(year from starts_on - 180)::integer as year, left(name, 1)::integer as number, * from term)
select year, number::text as part, name as title, starts_on, ends_on, int4range(1, 10) as grades from quarter
union all
select year, ((number + 1) / 2)::text, (number + 1) / 2 || ' полугодие', min(starts_on), max(ends_on), int4range(10, 12) from quarter
group by 1, 2, 3
union all
select year, 'year', 'год', min(starts_on), max(ends_on), int4range(1, 12) from quarter group by year;

insert into result (id, school_id, person_id, grade, year, part, title, subject, value, set_by_name, set_at, set_on)
select gen_random_uuid(), (select school_id from term limit 1), pupil.id, pupil.grade, year, period.part, title, lesson_subject,
    round(avg(value::integer))::text, 'А. П. Иванова', ends_on + time '15:00', ends_on
from mark join pupil on pupil.id = mark.person_id
    join period on lesson_day between starts_on and ends_on and period.grades @> pupil.grade and ends_on < current_date
group by pupil.id, pupil.grade, year, period.part, title, ends_on, lesson_subject;

select stamp_marks(array(select id from directory_class));
vacuum analyze;
