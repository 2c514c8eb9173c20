alter table timetable_norms add column puts_teachers_first boolean not null default false;

comment on column timetable_norms.puts_teachers_first is
    'Whether the composer reduces teachers'' windows and single lessons before the drawbacks of pupils'' weeks.';
