alter table lesson add column maximum_points integer;
alter table lesson add constraint lesson_points_sensible check (maximum_points between 2 and 999) not valid;
comment on column lesson.maximum_points is
    'The most points that the first work can bring, if the teacher types points into its column; null if she types marks.';

alter table further_work add column maximum_points integer;
alter table further_work add constraint further_work_points_sensible check (maximum_points between 2 and 999) not valid;
comment on column further_work.maximum_points is
    'The most points that the work can bring, if the teacher types points into its column; null if she types marks.';
