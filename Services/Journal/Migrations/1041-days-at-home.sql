-- The absences whose reason comes from a period at home. A row holds only while the absence still has this version.
create table home_reason (
    attendance_id uuid primary key,
    school_id uuid not null,
    version bigint not null
);
create index home_reason_of_school on home_reason (school_id);

-- The address at which pupils join a remote lesson. It holds only while the lesson has this subject.
create table lesson_link (
    lesson_id uuid primary key,
    school_id uuid not null,
    subject text not null,
    address text not null
);

-- The days among `meals_cooked_on` on which every meal that was cooked for the child is free.
alter table absence_note add column meals_free_on date[];
