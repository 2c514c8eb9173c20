-- Kannel and SMS.RU: short texts, lost answers, the schools' limits and the sender's faults.
alter table ping add column sms_text text, add column maybe_sent integer not null default 0;
comment on column ping.sms_text is
    'The alert as one SMS, for Kannel or SMS.RU; null if a general text is sent, and once the ping has ended.';
comment on column ping.maybe_sent is
    'How many requests to Kannel or SMS.RU may have sent the message: those that were accepted, got no answer or are still open.';

create table sms_allowance (
    school_id uuid primary key,
    monthly_limit bigint not null constraint sms_allowance_limit check (monthly_limit >= 0),
    kinds text[] not null
);
comment on table sms_allowance is 'What the operator lets a school send through Kannel or SMS.RU. A school without a row has the default.';
comment on column sms_allowance.monthly_limit is 'The SMS in a calendar month, beyond which only absences and confirmation codes are sent.';
comment on column sms_allowance.kinds is 'The kinds of alert that may use SMS, as in `alert.kind`.';

create table sms_month (
    school_id uuid not null,
    month date not null,
    used bigint not null,
    primary key (school_id, month)
);
comment on table sms_month is 'How many SMS a school has sent through Kannel or SMS.RU in a month.';
comment on column sms_month.month is 'The first day of the month, in the school''s time zone.';
comment on column sms_month.used is 'The requests that were accepted, got no answer or are still open.';

create table sms_fault (
    kind text primary key,
    reason text not null,
    seen_at timestamptz not null
);
comment on table sms_fault is 'The latest fault of each kind that Kannel or SMS.RU has shown, for Notifier''s `check`.';
comment on column sms_fault.kind is '''account'', ''lost'' (no usable answer) or ''unlisted'' (a refusal whose code is unknown).';
comment on column sms_fault.reason is 'The sentence that the operator reads.';
comment on column sms_fault.seen_at is 'When the request that met the fault was made.';
