-- Teachers' absences, and their lessons during parents' evenings, as Journal has published them.
create table busy_school (
    school_id uuid primary key,
    version bigint not null
);

create table busy_time (
    school_id uuid not null references busy_school on delete cascade,
    teacher_person_id uuid not null,
    starts_at timestamptz not null,
    ends_at timestamptz not null,
    is_absence boolean not null,
    primary key (school_id, ends_at, teacher_person_id, starts_at, is_absence)
);

alter table evening_offer
    -- When an organiser took the teacher off the evening.
    add column removed_at timestamptz,
    -- The beginnings of the absences and trips in spite of which the teacher has said that he comes.
    add column waived timestamptz[] not null default '{}';
