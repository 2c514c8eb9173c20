-- What the school's files took at the last upload or sweep. It only warns the heads: an upload is checked against the files themselves.
alter table submission_setting add column used_bytes bigint not null default 0;

drop trigger submissions_follow on submission_setting;
create trigger submissions_follow after insert or update of is_enabled on submission_setting for each row
    execute function check_submissions_of_school();
