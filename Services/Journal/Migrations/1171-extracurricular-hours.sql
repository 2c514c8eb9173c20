-- Above how many weekly hours of extracurricular courses a class's sheet names a pupil.
alter table assessment_rule add column extracurricular_hours integer not null default 10;
