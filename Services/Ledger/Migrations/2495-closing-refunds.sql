create table closing_refund (
    id          uuid primary key,                   -- of its transfer
    due_id      uuid not null references service_due (id),
    first_on    date not null,
    last_on     date not null,                      -- included
    amount      bigint not null constraint closing_refund_amount_positive check (amount > 0),
    constraint closing_refund_days_in_order check (last_on >= first_on)
);
comment on table closing_refund is 'One row is the refund of the paid days of a service on which its school is closed.';
create unique index closing_refund_once on closing_refund (due_id, first_on);
create trigger closing_refund_never_changes before update or delete or truncate on closing_refund
    for each statement execute function refuse_change();
