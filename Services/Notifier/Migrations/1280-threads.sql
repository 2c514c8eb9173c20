-- The e-mail that said who wrote. While this copy is unread, the sender's further messages bring no other.
alter table message_copy add column note_id uuid;

-- When a member of staff takes alerts about messages, by the clock of the school. Weekdays count from Monday as 1.
create table message_hours (
    person_id uuid primary key,
    weekdays bigint[] not null constraint message_hours_weekdays check (cardinality(weekdays) > 0),
    begins time not null,
    ends time not null,
    constraint message_hours_in_order check (begins < ends)
);
