create table protective_act (
    id uuid primary key default gen_random_uuid(),
    at timestamptz not null default clock_timestamp(),
    kind text not null,
    subject text not null,
    school_id uuid,
    person_id uuid,
    other_id uuid,
    names text,
    details jsonb not null default '{}',
    state text not null default 'applied',
    left_out boolean not null default false,
    ticked boolean not null default false,
    constraint protective_act_state_known check (state in ('applied', 'due', 'failed', 'checked'))
);
comment on table protective_act is 'One row is one act that protects somebody, which a restore applies again if the backup is older.';
comment on column protective_act.subject is 'What the act is about; the opposite act deletes the rows of this kind and subject.';
comment on column protective_act.person_id is 'The person whose erasure deletes the row.';
comment on column protective_act.other_id is 'A second person, who is only named.';
comment on column protective_act.names is 'Set only while a carried-over row is due or listed, because the backup may not know the people.';
comment on column protective_act.left_out is 'The operator has left the act out of a restore, so no restore applies it.';
comment on column protective_act.ticked is 'The school has ticked the listed act off; its state is then «checked».';

create index protective_act_subject on protective_act (subject, kind);
create index protective_act_age on protective_act (at);
create index protective_act_person on protective_act (person_id) where person_id is not null;
create index protective_act_due on protective_act (at, id) where state = 'due';
create index protective_act_failed on protective_act (school_id) where state = 'failed' or ticked;
