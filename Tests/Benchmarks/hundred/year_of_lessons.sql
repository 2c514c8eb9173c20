-- Gives every school in the database the lessons, marks and absences of the year before this one, with Notifier's copies of them.
-- A school has about `:marks` marks, and every 25th place in a lesson is empty.
select setseed(0.41);

create temporary table held as
select pg_temp.derived(l.group_id, 'lesson ' || d.day || '/' || l.number) as id, l.school_id, g.class_ids[1] as class_id,
    nullif(g.id, g.class_ids[1]) as group_id, d.day, l.number, l.subject, l.teacher_ids[1] as teacher, d.day + time '14:00' as at,
    'Решение задач и повторение пройденного, часть ' || 1 + d.place % 9 as topic,
    '§ ' || 1 + d.place % 50 || ', вопросы 1–4' as homework
from school_day d join journal.timetable_line l on l.weekday = extract(isodow from d.day) and l.until_on is null
    join journal.study_group g on g.id = l.group_id and g.class_ids <> '{}'
where d.back = 1 and d.place <= 170 order by d.day, l.number;
analyze held, journal.directory_pupil;

insert into journal.lesson (id, school_id, class_id, group_id, day, number, subject, topic, homework, recorded_by, recorded_at,
    called_at, topic_at)
select id, school_id, class_id, group_id, day, number, subject, topic, homework, teacher, at, at, at from held;
insert into notifier.lesson_record (lesson_id, class_id, group_id, day, number, subject, topic, homework, version, changed_at, was_held)
select id, class_id, group_id, day, number, subject, topic, homework, (1::bigint << 40) + 1, at, true from held;

create temporary view seat as
select h.*, p.id as person_id, random() as lot
from held h join journal.directory_pupil p on p.class_id = h.class_id and not p.ended where h.group_id is null;
select 0.04 + :marks * count(distinct school_id)::float8 / count(*) as marked from seat \gset

create temporary table cell as
select gen_random_uuid() as id, id as lesson_id, school_id, person_id, day, number, subject, teacher, at,
    case when lot >= 0.04 then (3 + (lot * 1e6)::integer % 3)::text end as value
from seat where lot < :marked order by day, number;

insert into journal.mark (id, lesson_id, person_id, value, given_by, given_by_name, given_at, lesson_day, lesson_subject)
select id, lesson_id, person_id, value, teacher, 'А. П. Иванова', at, day, subject from cell where value is not null;
insert into journal.attendance (id, lesson_id, person_id, state, reason, noted_at, lesson_day)
select id, lesson_id, person_id, 'excused', 'illness', at, day from cell where value is null;
insert into notifier.notice (id, child_id, school_id, day, happened_at, kind, audience, topic, facts, version, changed_at)
select pg_temp.derived(id, 'notice'), person_id, school_id, day, at, case when value is null then 'absence' else 'mark' end, 'family',
    case when value is null then 'attendance' else 'diary' end,
    jsonb_build_object('value', coalesce(value, 'excused'), 'lesson', upper(lesson_id::text), 'subject', subject, 'lessonNumber', number),
    (1::bigint << 40) + 1, at
from cell;
