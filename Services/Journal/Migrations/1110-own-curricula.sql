-- What the school has entered about how a pupil takes a subject. Where two entries overlap, the one with the higher position counts.
create table curriculum_entry (
    id uuid primary key,
    position bigint generated always as identity,
    school_id uuid not null,
    person_id uuid not null,
    subject text not null constraint curriculum_entry_has_subject check (subject <> ''),
    -- Null returns the pupil to his class.
    way text constraint curriculum_entry_way check (way in ('inGroup', 'individually', 'notStudied')),
    group_id uuid,
    from_on date not null,
    -- Null lasts to the end of the school year, or while the pupil is taught at home.
    until_on date,
    -- Whether it holds only on the days on which the pupil is taught at home.
    is_for_home boolean not null default false,
    -- The teacher, weekly times and room of an individual subject.
    teacher_id uuid,
    times jsonb not null default '[]',
    room text,
    changed_by uuid not null,
    changed_at timestamptz not null,
    is_withdrawn boolean not null default false,
    constraint curriculum_entry_ends_after_it_began check (until_on >= from_on)
);
create index curriculum_entry_of_school on curriculum_entry (school_id);
create index curriculum_entry_of_pupil on curriculum_entry (person_id);

-- The days on which the entries hold, computed by FollowCurricula. The rows of one pupil and subject never overlap.
create table own_subject (
    school_id uuid not null,
    person_id uuid not null,
    class_id uuid not null,
    subject text not null,
    way text not null constraint own_subject_way check (way in ('inGroup', 'individually', 'notStudied')),
    group_id uuid,
    from_on date not null,
    until_on date not null,
    primary key (person_id, subject, from_on, school_id),
    constraint own_subject_has_group check ((way = 'notStudied') = (group_id is null)),
    constraint own_subject_ends_after_it_began check (until_on >= from_on)
);
create index own_subject_of_school on own_subject (school_id);
create index own_subject_of_class on own_subject (class_id);
create index own_subject_of_group on own_subject (group_id) where group_id is not null;

-- A pupil's form of study at a school, from a day until his next row. Being taught at home is a row of home_period.
create table study_form (
    school_id uuid not null,
    person_id uuid not null,
    from_on date not null,
    form text not null constraint study_form_kind check (form in ('fullTime', 'partTime', 'extramural', 'family')),
    primary key (person_id, school_id, from_on)
);
create index study_form_of_school on study_form (school_id);

-- Marks the days on which a pupil is in a course only because his curriculum says so.
alter table study_group_member add column by_curriculum boolean;
