-- The school whose accountant settles a line. Older copies of the service write none; `TendRegisters` fills it in.
alter table register_line add column school_id uuid;
create index register_line_of_school on register_line (school_id, day);

-- The bank whose statements a school's accountant loads herself. It has no address and never calls.
alter table partner add column school_id uuid;
create index partner_of_school on partner (school_id);

-- Finds a statement's payment that another partner has brought before.
create index partner_payment_of_account on partner_payment (account_number, partner_day);

-- A payment of a bank's statement, and the one partner and number under which it is known for good.
create table statement_payment (
    partner_id      uuid not null references partner (id),
    number          text not null,
    document        text not null,                  -- the payer's own number, as six digits
    day             date not null,                  -- on which the money came
    dated           date not null,                  -- the document's own day
    account_number  text not null,                  -- as the purpose names it; empty if it names none
    amount          bigint not null,
    school_id       uuid,                           -- whose accountant brought it first
    person_id       uuid,                           -- the child who got it
    payer           text,                           -- these two are erased at words_until
    purpose         text,
    words_until     timestamptz,
    payer_digest    text not null,                  -- these two are emptied a year after brought_at
    purpose_digest  text not null,
    brought_at      timestamptz not null,
    constraint statement_payment_once primary key (partner_id, number)
);
create index statement_payment_of_document on statement_payment (document, day);
create index statement_payment_of_day on statement_payment (partner_id, day);
create index statement_payment_of_payer on statement_payment (payer_digest) where payer_digest <> '';
create index statement_payment_of_person on statement_payment (person_id);
create index statement_payment_with_words on statement_payment (words_until) where words_until is not null;
create index statement_payment_with_digests on statement_payment (brought_at)
    where payer_digest <> '' or purpose_digest <> '';

-- What an accountant decided about a line that could not be credited as it was written. It outlives the line.
create table register_decision (
    partner_id      uuid not null references partner (id),
    number          text not null,
    day             date not null,
    account_number  text not null,                  -- as the line had it
    amount          bigint not null,
    school_id       uuid not null,
    outcome         text not null
        constraint register_decision_outcome_known check (outcome in ('assigned', 'returned', 'notOurs')),
    paper           text,                           -- the number of the order by which it was returned
    decided_by      uuid not null,
    decided_at      timestamptz not null,
    constraint register_decision_once primary key (partner_id, number)
);
create index register_decision_of_school on register_decision (school_id, decided_at);
create index register_decision_of_day on register_decision (day);
