-- The coming days on which other bells ring, as Journal tells them.
alter table school_hours add column changed_bells jsonb not null default '[]';

-- A period that is heading for a failing mark; the eve of an unusual day.
alter table notice drop constraint notice_kind_known;
alter table notice add constraint notice_kind_known check (kind in
    ('entered', 'left', 'mark', 'absence', 'late', 'lesson', 'remark', 'comment', 'purchase', 'refusal', 'topUp', 'lowBalance', 'transfer',
    'service', 'movement', 'loan', 'answer', 'course', 'enrolment', 'termRisk', 'unusualDay'));

-- What a school's calendar and lessons were when its families were last told of an unusual day.
create table unusual_days_told (
    school_id uuid primary key,
    state text not null
);
