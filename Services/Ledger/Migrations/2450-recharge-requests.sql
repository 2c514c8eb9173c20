create table recharge_request (
    id          uuid primary key,
    group_id    uuid not null,                      -- shared by the requests of one form, which are decided together
    refund_id   uuid not null references refund_request (id),
    sale_id     uuid not null,                      -- of the sale that Canteen makes anew
    account_id  uuid not null,
    school_id   uuid not null,                      -- that served the meal
    amount      bigint not null constraint recharge_amount_positive check (amount > 0),
    reason      text not null constraint recharge_reason_given check (reason <> ''),
    asked_by    uuid not null,
    asked_at    timestamptz not null,
    state       text not null default 'asked' constraint recharge_state_known check (state in ('asked', 'confirmed', 'refused')),
    decided_by  uuid constraint recharge_decided_by_somebody_else check (decided_by <> asked_by),
    decided_at  timestamptz,
    answer      text,
    constraint recharge_decision_complete check ((state = 'asked') = (decided_by is null) and (decided_by is null) = (decided_at is null))
);
comment on table recharge_request is
    'One row is a request to charge a meal again that was refunded as not eaten, with the decision of a second person.';
create unique index recharge_once on recharge_request (sale_id) where state <> 'refused';
create index recharge_of_account on recharge_request (account_id);
create index recharge_of_school on recharge_request (school_id, state);
create trigger recharge_request_ends_once before update on recharge_request for each row execute function keep_request_ended();
