-- The cell of the gradebook into which a pupil's mark for a task was written. It stays there when the task's day changes.
create table assignment_mark (
    task_id uuid not null,
    person_id uuid not null,
    lesson_id uuid not null,
    place integer not null,
    primary key (task_id, person_id)
);
create index assignment_mark_of_lesson on assignment_mark (lesson_id);
create index assignment_mark_of_person on assignment_mark (person_id);

-- What that cell held before and after a review that changed it, so that the review can be undone.
alter table submission_review add column mark_before text, add column mark_after text;

-- The last event about each pupil's work, handed in or not.
create table published_submission (
    id uuid primary key,
    task_id uuid not null,
    school_id uuid not null,
    person_id uuid not null,
    ended boolean not null,
    event jsonb not null
);
create index published_submission_of_task on published_submission (task_id);
create index published_submission_of_person on published_submission (person_id);
create index published_submission_open on published_submission (school_id) where not ended;

-- Tasks whose events may be outdated. One may stand here many times, so that no two writers wait for each other.
create table submission_check (
    id uuid primary key default gen_random_uuid(),
    school_id uuid not null,
    -- Null for all tasks of the school.
    task_id uuid,
    due_at timestamptz not null default 'epoch'
);
create index submission_check_of_school on submission_check (school_id);

-- The argument names the column that holds the task.
create function check_submissions_of_task() returns trigger language plpgsql set search_path from current as $$
declare
    changed jsonb := coalesce(to_jsonb(new), to_jsonb(old));
begin
    insert into submission_check (school_id, task_id) values ((changed ->> 'school_id')::uuid, (changed ->> tg_argv[0])::uuid);
    return null;
end
$$;
create trigger assignment_added after insert on lesson for each row
    when (new.needs_submission) execute function check_submissions_of_task('id');
create trigger assignment_changed after update or delete on lesson for each row
    when (old.needs_submission) execute function check_submissions_of_task('id');
create trigger assignment_ticked after update on lesson for each row
    when (new.needs_submission and not old.needs_submission) execute function check_submissions_of_task('id');
create trigger assignment_changed after insert or update on homework_task for each row
    when (new.needs_submission) execute function check_submissions_of_task('id');
create trigger assignment_withdrawn after update or delete on homework_task for each row
    when (old.needs_submission) execute function check_submissions_of_task('id');
create trigger submission_changed after insert or update on submission for each row execute function check_submissions_of_task('task_id');

create function check_submissions_of_school() returns trigger language plpgsql set search_path from current as $$
begin
    insert into submission_check (school_id)
    select school_id from submission_setting where school_id = coalesce(new.school_id, old.school_id);
    return null;
end
$$;
create trigger submissions_follow after insert or update on submission_setting for each row execute function check_submissions_of_school();
create trigger submissions_follow after insert or update on class_day for each row execute function check_submissions_of_school();
create trigger submissions_follow after update on study_group for each row execute function check_submissions_of_school();
create trigger submissions_follow after insert or update or delete on closed_period for each row
    execute function check_submissions_of_school();
create trigger submissions_follow after insert or update on period_opening for each row execute function check_submissions_of_school();
