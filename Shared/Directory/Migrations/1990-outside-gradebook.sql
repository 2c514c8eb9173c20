alter table directory_school add column outside_gradebook jsonb;
comment on column directory_school.outside_gradebook is 'The name and address of the system in which the school keeps its marks.';
