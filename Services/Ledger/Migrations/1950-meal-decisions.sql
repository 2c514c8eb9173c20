create table meal_decision (
    id          uuid not null,                      -- shared by all days that one form has decided
    account_id  uuid not null,
    day         date not null,
    school_id   uuid not null,                      -- that served the meals
    cause       text not null,                      -- the key of the fact that the charges contradicted
    choice      text not null constraint meal_decision_choice_known check (choice in ('uneaten', 'budget', 'family')),
    grade       integer,                            -- in which the child was served
    reason      text not null constraint meal_decision_reason_given check (reason <> ''),
    made_by     uuid not null,
    made_at     timestamptz not null,
    primary key (id, account_id, day)
);
comment on table meal_decision is
    'One row is the accountant''s decision about one child''s meals of one day, whose charges contradicted a later fact.';
create index meal_decision_of_account on meal_decision (account_id, day);
create index meal_decision_of_school on meal_decision (school_id, made_at);
create trigger meal_decision_never_changes before update or delete or truncate on meal_decision
    for each statement execute function refuse_change();

alter table refund_request add column group_id uuid;
comment on column refund_request.group_id is
    'The meal_decision that asked for this refund. Its requests are confirmed or refused together.';
