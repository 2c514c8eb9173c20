create table displaced_record (
    kind text not null,
    id uuid not null,
    school_id uuid not null,
    class_id uuid not null,
    lesson_id uuid,
    day date not null,
    number integer not null,
    moved_to date,
    is_settled boolean not null default false,
    primary key (kind, id),
    constraint displaced_record_kind_known check (kind in ('preparation', 'due', 'test'))
);
create index displaced_test_of_lesson on displaced_record (lesson_id) where kind = 'test';
create index displaced_test_of_class on displaced_record (class_id, day) where kind = 'test';

comment on table displaced_record is
    'One row is the first place of a prepared lesson, a due day or an announced test that a change of lessons has displaced.';
comment on column displaced_record.id is 'Where the record is stored: a lesson, an extra task or a row of control_work.';
comment on column displaced_record.lesson_id is 'The lesson that it was meant for; null for a due day without a lesson of the subject.';
comment on column displaced_record.moved_to is 'The due day that homework was given. Any other stored day is the choice of its teacher.';
comment on column displaced_record.is_settled is 'Whether the teacher has planned the test again or given it up.';
