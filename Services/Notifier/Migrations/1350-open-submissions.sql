-- Journal's work that is due, returned or waits for review. A row names nobody once nothing is left to do.
create table open_submission (
    id              uuid primary key,
    child_id        uuid,
    task_id         uuid not null,
    subject         text not null,
    due_on          date,
    stage           text not null,
    -- The notice of its return, while it is returned.
    notice_id       uuid,
    reviewer_ids    uuid[] not null,
    version         bigint not null
);
create index open_submission_of_child on open_submission (child_id, due_on) where child_id is not null;
create index open_submission_of_reviewer on open_submission using gin (reviewer_ids) where stage = 'handedIn';

alter table notice drop constraint notice_kind_known;
alter table notice add constraint notice_kind_known check (kind in
    ('entered', 'left', 'mark', 'absence', 'late', 'lesson', 'remark', 'comment', 'purchase', 'refusal', 'topUp', 'lowBalance', 'transfer',
    'service', 'movement', 'loan', 'answer', 'course', 'enrolment', 'termRisk', 'unusualDay', 'pickup', 'returnedWork')) not valid;
