-- A teacher asks the deputy head to allow a control work against a norm (JR-12).
create table control_work_request (
    -- The identifier that the work gets in `control_work`: a lesson has one request.
    id uuid primary key,
    school_id uuid not null,
    class_id uuid not null,
    -- Null for the whole class.
    group_id uuid,
    subject text not null,
    day date not null,
    number integer not null,
    title text not null,
    reason text not null,
    asked_by uuid not null,
    asked_by_name text not null,
    -- Both are null while it waits.
    is_allowed boolean,
    answered_on date,
    -- What the deputy head wrote to the teacher.
    answer text,
    version bigint not null default 1,
    -- The teacher took it back.
    ended boolean not null default false
);
create index control_work_request_of_class on control_work_request (class_id, day);
create index control_work_request_of_teacher on control_work_request (asked_by);
