-- What a club, a course or a programme's group is for. Null means the default of its kind (`GroupPurpose`).
alter table study_group add column purpose text
    constraint study_group_purpose check (purpose in ('extracurricular', 'club', 'extendedDay', 'individual'));

-- The kept sums counted the marks of such groups among a subject's first attempts.
insert into stale_mark_sum (person_id, starts_on, ends_on)
select mark.person_id, min(lesson.day), max(lesson.day)
from study_group g join lesson on lesson.class_id = g.id join mark on mark.lesson_id = lesson.id
where g.kind in ('club', 'course', 'supplementary')
group by mark.person_id;
