-- What an adult has changed for a child, once for each other parent who is told.
create table family_change (
    id bigint generated always as identity primary key,
    person_id uuid not null,
    child_id uuid not null,
    changed_by uuid not null,
    -- The announcement, the note of absence or the meal.
    about uuid not null,
    deed jsonb not null,
    path text not null,
    -- The last day that it speaks of. A parent whose rights end before that day is not told.
    day date,
    changed_at timestamptz not null,
    -- When its alert is sent; null once it is sent or read, and for an anonymous poll.
    due_at timestamptz,
    is_read boolean not null default false
);
create index family_change_of_reader on family_change (person_id, child_id);
create index family_change_about on family_change (about);
create index family_change_by_age on family_change (changed_at);
create index family_change_due on family_change (due_at) where due_at is not null;
