-- The first day in the new classes while the change is scheduled; null in every other state.
alter table year_change add column scheduled_on date;

-- The school divides the class anew, so nobody is put into its subgroups automatically.
alter table new_class add column without_groups boolean not null default false;

-- Teachers accepted before the change is applied. They have no rights: the change appoints them on its day.
create table planned_teacher (
    change_id uuid not null references year_change,
    group_id uuid not null references study_group,
    subject text not null,
    person_id uuid not null,
    primary key (change_id, group_id, subject)
);
create index planned_teacher_person on planned_teacher (person_id);
