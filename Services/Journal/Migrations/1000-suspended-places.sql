-- The own dates of a membership that the pupil's stay cuts short. study_group_member has only the days on which it holds.
create table interrupted_member (
    id uuid primary key,
    group_id uuid not null references study_group,
    person_id uuid not null,
    from_on date,
    until_on date,
    -- Whether it holds on any day; the next two columns are then the dates of its row in study_group_member.
    has_row boolean not null,
    row_from_on date,
    row_until_on date,
    taken_with_change uuid,
    interrupted_at timestamptz not null,
    constraint interrupted_member_ends_after_it_began check (until_on >= from_on)
);
create index interrupted_member_of_person on interrupted_member (person_id);
create index interrupted_member_of_group on interrupted_member (group_id);

-- A limited seat that is kept for a pupil who has left, in case the order is cancelled.
create table suspended_seat (
    person_id uuid not null,
    -- The period of a course, or the group of a programme.
    place_id uuid not null,
    -- The school of a course. Null for a programme, which takes pupils of any school.
    school_id uuid,
    title text not null,
    -- The pupil's first day away.
    left_on date not null,
    kept_until timestamptz not null,
    -- A released seat stays here, so that a late cancellation can name it.
    is_released boolean not null default false,
    primary key (person_id, place_id)
);
create index suspended_seat_kept on suspended_seat (kept_until) where not is_released;
