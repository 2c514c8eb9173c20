-- What staff have decided about a compensated day after its month was closed. Rows are only added; a day's last one holds.
create table corrected_day (
    id bigint generated always as identity primary key,
    school_id uuid not null,
    person_id uuid not null,
    day date not null,
    -- 'added' and 'removed' follow documents and calendar; 'kept' and 'struck' hold whatever those say.
    standing text not null constraint corrected_day_standing_known check (standing in ('added', 'removed', 'kept', 'struck')),
    rate_kopecks bigint not null,
    -- By how much the decision changed what is owed, and the month that was the first open one.
    amount_kopecks bigint not null,
    month date not null,
    document text not null,
    reason text not null,
    corrected_by uuid not null,
    corrected_at timestamptz not null
);
create index corrected_day_of_school on corrected_day (school_id, day);
create index corrected_day_of_person on corrected_day (person_id);

-- What a family had been paid too much before a closed month's list, and after it.
create table overpaid_compensation (
    school_id uuid not null,
    month date not null,
    person_id uuid not null,
    before_kopecks bigint not null,
    after_kopecks bigint not null,
    primary key (school_id, month, person_id),
    foreign key (school_id, month) references booked_month on delete cascade
);
create index overpaid_compensation_of_person on overpaid_compensation (person_id);
