-- Whether the homework is to be handed in through the diary.
alter table lesson add column needs_submission boolean not null default false;
alter table homework_task add column needs_submission boolean not null default false;
create index lesson_needing_submission on lesson (school_id, day) where needs_submission;
create index homework_task_needing_submission on homework_task (school_id, day) where needs_submission;

-- A school without a row takes no work.
create table submission_setting (
    school_id uuid primary key,
    is_enabled boolean not null,
    quota_bytes bigint not null constraint submission_setting_quota_positive check (quota_bytes > 0)
);

-- One pupil's work for one task. The task is a lesson, for its own homework, or a homework_task. A work outlives a withdrawn task.
create table submission (
    id uuid primary key,
    task_id uuid not null,
    school_id uuid not null,
    person_id uuid not null,
    -- The number of the newest version.
    version integer not null,
    -- When the last version before the first review came. It decides whether the work is late.
    handed_at timestamptz not null,
    constraint submission_one_per_pupil unique (task_id, person_id)
);
create index submission_of_person on submission (person_id, handed_at);
create index submission_of_school on submission (school_id, handed_at);

create table submission_version (
    submission_id uuid not null references submission on delete cascade,
    number integer not null,
    -- Recognises a repeated request.
    token uuid not null,
    body text not null,
    -- In the order of the pages. The identifiers stay when the files are deleted.
    file_ids uuid[] not null,
    sent_by uuid not null,
    sent_at timestamptz not null,
    primary key (submission_id, number)
);

-- The last review of the newest version, unless it is withdrawn, gives a work its state.
create table submission_review (
    submission_id uuid not null references submission on delete cascade,
    number integer not null,
    version integer not null,
    is_accepted boolean not null,
    comment text not null,
    reviewed_by uuid not null,
    reviewed_at timestamptz not null,
    withdrawn_at timestamptz,
    primary key (submission_id, number)
);

-- A file arrives before the version that names it.
create table submission_file (
    id uuid primary key,
    task_id uuid not null,
    school_id uuid not null,
    person_id uuid not null,
    name text not null,
    -- Null for a file that is only downloaded.
    media_type text,
    size integer not null,
    -- How far the teacher has turned the picture clockwise.
    quarter_turns integer not null default 0 constraint submission_file_turns check (quarter_turns between 0 and 3),
    -- Whether the newest version or a reviewed one names it. Other files are deleted after a day.
    is_kept boolean not null default false,
    changed_at timestamptz not null
);
create index submission_file_of_work on submission_file (task_id, person_id);
create index submission_file_of_person on submission_file (person_id);
create index submission_file_of_school on submission_file (school_id) include (size);

create table submission_content (
    file_id uuid primary key references submission_file on delete cascade,
    content bytea not null
);
alter table submission_content alter column content set storage external;
