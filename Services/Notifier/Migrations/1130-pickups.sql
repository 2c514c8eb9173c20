-- Who took a child from his extended-day group.
alter table notice drop constraint notice_kind_known;
alter table notice add constraint notice_kind_known check (kind in
    ('entered', 'left', 'mark', 'absence', 'late', 'lesson', 'remark', 'comment', 'purchase', 'refusal', 'topUp', 'lowBalance', 'transfer',
    'service', 'movement', 'loan', 'answer', 'course', 'enrolment', 'termRisk', 'unusualDay', 'pickup')) not valid;
