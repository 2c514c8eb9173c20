-- Both locks or none: a teacher who saves at another replica holds one of these tables and asks for the other.
do $$
begin
    loop
        begin
            set local lock_timeout = '200ms';
            lock table lesson, attendance in access exclusive mode;
            set local lock_timeout = default;
            return;
        exception when lock_not_available or deadlock_detected then
            perform pg_sleep(0.3);
        end;
    end loop;
end
$$;

alter table lesson add column register_called_at timestamptz, add column is_call_conclusive boolean not null default false;
comment on column lesson.register_called_at is
    'When a teacher first said, since the lesson began, who is absent: by «Все были», or by an absence that she entered herself.';
comment on column lesson.is_call_conclusive is
    'Whether the call also counts as present those who had passed no gate. That holds for the calls up to release 1.2.0.';

-- No register changes for its readers, so neither the archives of closed years nor the reminders need another look.
alter table lesson disable trigger user;
update lesson set register_called_at = called.at, is_call_conclusive = true
from (
    select lesson_id, max(at) as at
    from (
        select id as lesson_id, all_present_at as at from lesson where all_present_at is not null
        union all
        select lesson_id, noted_at from attendance where state in ('absent', 'excused')) said
    group by lesson_id) called
where called.lesson_id = lesson.id;
alter table lesson enable trigger user;

alter table attendance add column seen_at timestamptz;
comment on column attendance.seen_at is 'When the teacher last said of this pupil that he is in the lesson. An absence clears it.';

create table teacher_sighting (
    school_id uuid not null,
    day date not null,
    person_id uuid not null,
    lesson_id uuid not null,
    seen_at timestamptz not null,
    lesson_ends_at timestamptz not null,
    primary key (school_id, day, person_id, lesson_id)
);
create index teacher_sighting_of_person on teacher_sighting (person_id);
comment on table teacher_sighting is
    'When a teacher first wrote in a lesson at school while it ran, which puts her on a roll call. It is kept for two weeks.';
