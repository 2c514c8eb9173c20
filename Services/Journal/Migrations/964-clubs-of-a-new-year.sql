-- Whether a club goes on after a change of year. The answer waits until the change is applied.
create table club_answer (
    change_id uuid not null,
    group_id uuid not null references study_group,
    goes_on boolean not null,
    -- Who takes the club over; null where its teachers stay.
    teacher_person_id uuid,
    -- From which day the answer holds in the tables; null while it waits.
    carried_out_on date,
    -- The classes to which the club has followed its pupils.
    added_class_ids uuid[] not null default '{}',
    primary key (change_id, group_id)
);
create index club_answer_of_teacher on club_answer (teacher_person_id) where teacher_person_id is not null;

-- The change of year after which the pupil does not go on in his club.
alter table study_group_member add column dropped_by_change uuid;
