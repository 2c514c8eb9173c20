-- The parent whose rights a meeting or a place on a waiting list rests on; null in older rows, which no end of rights touches.
alter table evening_meeting add column booked_by uuid;
alter table evening_wait add column asked_by uuid;

-- Since when a meeting does not hold, and whether its family was told so. Whether it holds is computed.
alter table evening_meeting add column suspended_at timestamptz, add column is_suspension_told boolean not null default false;

-- A suspended meeting whose slot was released. Its family is told of it if the order behind the suspension is cancelled.
create table evening_released_meeting (
    id uuid primary key,
    evening_id uuid not null references evening on delete cascade,
    teacher_person_id uuid not null,
    child_id uuid not null,
    booked_by uuid,
    starts_at timestamptz not null,
    ends_at timestamptz not null,
    released_at timestamptz not null,
    told_at timestamptz
);
create index evening_released_meeting_of_evening on evening_released_meeting (evening_id);
create index evening_released_meeting_of_child on evening_released_meeting (child_id);
