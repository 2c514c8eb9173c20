-- A contract keeps the price at which it was made, and one that a certificate pays waits for Ledger (CE-7, CE-10).

alter table study_contract
    -- The programme's when the contract was made. `take_place_in_group` copies them where a statement gives none.
    add column payment text constraint study_contract_payment check (payment in ('free', 'paid', 'certificate')),
    add column whole_price bigint,
    -- Whose word is missing before the child is enrolled. It stays on a contract that was closed without that word.
    add column waits_for text constraint study_contract_waits_for check (waits_for in ('ledger', 'parent')),
    -- The last day for the parent's yes.
    add column consent_until date,
    -- When a contract that had waited got its money.
    add column admitted_at timestamptz,
    -- The last day of study, where a termination takes effect at the month's end.
    add column last_on date,
    -- Why it was closed, where no person closed it.
    add column failure text,
    add constraint study_contract_consent_has_term check (coalesce(waits_for = 'parent', false) = (consent_until is not null)),
    drop constraint study_contract_closed_whole,
    add constraint study_contract_closed_whole check (
        (closed_on is null) = (closed_as is null) and (closed_on is null) = (closed_by is null and failure is null)),
    drop constraint study_contract_prolonged_once;

-- A prolongation that failed for want of money can be made again.
create unique index study_contract_prolonged_once on study_contract (follows) where failure is null;
create index study_contract_follows on study_contract (follows);
create index study_contract_holds_place on study_contract (group_id) where waits_for is not null and closed_on is null;
create index study_contract_waits_for_parent on study_contract (consent_until) where waits_for = 'parent' and closed_on is null;

update study_contract c set payment = p.payment, whole_price = p.price
from programme_group g join programme p on p.id = g.programme_id where g.id = c.group_id;
alter table study_contract alter column payment set not null, alter column whole_price set not null;

alter table study_application
    -- The parents' part that the family saw when it applied. Null where it saw none.
    add column agreed_part bigint,
    -- Whether the organisation reads the data for applications of the guardian who filed it (ID-39).
    add column shares_data boolean not null default false;

-- What Journal asks Ledger for a contract, and Ledger's last answer.
create table contract_funding (
    contract_id uuid primary key references study_contract on delete cascade,
    -- The programme and the group as they were when the contract was made.
    programme text not null,
    direction text not null,
    -- Null until an inherited contract is first asked for.
    hours integer,
    group_starts_on date not null,
    group_ends_on date not null,
    confirmed_on date not null,
    -- The most that the family has agreed to pay, and who agreed.
    agreed_part bigint not null default 0,
    guardian_id uuid,
    -- Of a contract that ran before certificates paid: the first day that is paid for.
    charged_from date,
    undelivered jsonb not null default '[]',
    version bigint not null default 1,
    -- The last version that was sent, and when.
    told_version bigint not null default 0,
    told_at timestamptz,
    -- `FundingChanged` with its `Received.version`, and the version of the request that it answers.
    answer jsonb,
    answer_version bigint not null default 0,
    answered_version bigint not null default 0,
    -- The certificate's part, once Ledger has reserved it.
    reserved bigint
);
create index contract_funding_not_told on contract_funding (contract_id) where told_version < version;
create index contract_funding_not_answered on contract_funding (told_at) where answered_version < told_version;

-- Contracts that run today go on. The certificate pays from the next month, and no parents' part is taken.
insert into contract_funding (contract_id, programme, direction, group_starts_on, group_ends_on, confirmed_on, charged_from)
select c.id, p.title, p.direction, least(g.starts_on, c.starts_on), greatest(g.ends_on, c.ends_on),
    (c.made_at at time zone z.name)::date, greatest(c.starts_on, n.month)
from study_contract c
    join programme_group g on g.id = c.group_id
    join programme p on p.id = g.programme_id
    cross join lateral (select coalesce((select time_zone from directory_school where id = c.organisation_id), 'Europe/Moscow') as name) z
    cross join lateral (select (date_trunc('month', now() at time zone z.name) + interval '1 month')::date as month) n
where c.payment = 'certificate' and c.closed_on is null and c.ends_on >= n.month;
