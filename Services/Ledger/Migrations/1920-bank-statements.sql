create table bank_period (
    id uuid primary key,
    school_id uuid not null,
    account text not null,
    -- empty where no document of the statement names the owner
    inn text not null,
    first_on date not null,
    last_on date not null,
    -- both null for a statement without balances
    opening bigint,
    closing bigint,
    -- what its documents bring, less what they take
    turnover bigint not null,
    brought_at timestamptz not null,
    constraint bank_period_in_order check (first_on <= last_on),
    constraint bank_period_has_both_balances check ((opening is null) = (closing is null))
);
create index bank_period_of_school on bank_period (school_id, first_on);
comment on table bank_period is 'One row is the days that a loaded statement covers for one bank account, with its balances.';

create table bank_debit (
    id uuid primary key,
    school_id uuid not null,
    -- the number and day of the payer's document
    document integer not null,
    dated date not null,
    amount bigint not null,
    -- the last four digits of the payee's account; empty where the statement lacks it
    payee_ending text not null,
    -- the order that this line has marked as paid
    marked_order_id uuid,
    constraint bank_debit_amount_positive check (amount > 0)
);
create index bank_debit_of_school on bank_debit (school_id, document);
comment on table bank_debit is 'One row is an outgoing line of a statement, without its payee''s name and its purpose.';

create table bank_explanation (
    school_id uuid not null,
    -- names the difference with its sums, so that a changed difference is open again
    subject text not null,
    reason text not null,
    made_by uuid not null,
    made_at timestamptz not null,
    primary key (school_id, subject)
);
comment on table bank_explanation is 'One row is an accountant''s explanation of a difference between the bank and the books.';

alter table register_decision add column order_id uuid;
comment on column register_decision.order_id is 'The order between holders whose money the line is.';
create index register_decision_of_order on register_decision (order_id) where order_id is not null;

alter table statement_payment add column payer_number text not null default '';
comment on column statement_payment.payer_number is 'The number in the name of a paying organisation: 5 for «Школа № 5».';
