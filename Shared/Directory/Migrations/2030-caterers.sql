alter table directory_school add column is_caterer boolean not null default false, add column admissions jsonb;
comment on column directory_school.admissions is 'The admissions of caterers to the school, with their days; null for none.';
create index directory_school_admissions on directory_school using gin (admissions jsonb_path_ops) where admissions is not null;
