-- One certificate for each child (CE-2, CE-3), and the terms of each register: of a municipality, or of a school that lies in none.
-- `certificate` keeps the nominals that staff enters for single children. `school_id` of `certificate_cap` and `certificate_regulation`
-- is a register's id.

create table certificate_account (
    person_id       uuid primary key,
    school_id       uuid,                           -- both as they were last published; null until Ledger has heard of the pupil
    register_id     uuid,
    number          text,
    number_source   text,                           -- of the claim that gave the number; what staff decides counts as 'ledger'
    state           text not null default 'none' constraint certificate_account_state_known check (state in ('none', 'issued', 'active')),
    last_on         date,
    activated_on    date,
    requested_number text,                          -- of the family's request while it waits
    requested_last_on date,
    requested_at    timestamptz,                    -- of the latest request, also after its answer
    declined_reason text,
    declined_on     date,
    answered_id     uuid,                           -- the keeper's last command
    refusal         text,
    is_erased       boolean not null default false,
    version         bigint not null default 0,
    tell_at         timestamptz,                    -- when it has to be published again: after its last day, or in a new year
    terms_round     bigint not null default 0,      -- the `round` of its register that `certificate_told` has followed
    constraint certificate_account_issued_with_number check ((state = 'none') = (number is null))
) with (fillfactor = 85);
-- Not unique: numbers that were stored before may be two children's. `CertificateNumbers` gives none twice.
create index certificate_account_by_number on certificate_account (number) where number is not null;
create index certificate_account_of_school on certificate_account (school_id, register_id);
create index certificate_account_of_register on certificate_account (register_id, terms_round);
create index certificate_account_to_tell on certificate_account (tell_at) where tell_at is not null;

-- Every number that was stored, typed or given for a child.
create table certificate_claim (
    person_id       uuid not null references certificate_account (person_id),
    source          text not null constraint certificate_claim_source_known check (source in ('ledger', 'journal', 'identity', 'request')),
    number          text not null,
    is_open         boolean not null,               -- false once the keeper has decided between the numbers; a request is never open
    noted_at        timestamptz not null,
    primary key (person_id, source, number)
);
create index certificate_claim_by_number on certificate_claim (number);

-- What keepers have decided. The id is the command's.
create table certificate_command (
    id              uuid primary key,
    person_id       uuid not null,
    register_id     uuid not null,
    action          text not null,
    refusal         text,
    given_by        uuid not null,
    given_at        timestamptz not null
);
create index certificate_command_of_child on certificate_command (person_id);

-- The last `CertificateChanged` of each child.
create table certificate_told (
    person_id       uuid primary key,
    version         bigint not null,
    school_id       uuid not null,
    year            integer not null,
    nominal         bigint not null,
    chosen_on       date,
    is_usable       boolean not null
);

create table certificate_register (
    register_id     uuid primary key,
    version         bigint not null default 0,      -- of its terms; 0 until they are published
    round           bigint not null default 0       -- grows when they change what its certificates can pay
);

-- The row is also the lock of the year's cap, so it may hold nothing.
create table certificate_terms (
    register_id     uuid not null,
    year            integer not null,
    nominal         bigint constraint certificate_terms_nominal_not_negative check (nominal >= 0),
    programmes      integer constraint certificate_terms_programmes_not_negative check (programmes >= 0),
    cap             bigint constraint certificate_terms_cap_not_negative check (cap >= 0),
    refused         bigint,                         -- the last reserve that did not fit under the cap
    is_cap_reached  boolean not null default false,
    set_by          uuid,
    set_at          timestamptz,
    primary key (register_id, year)
);

create table certificate_rate (
    register_id     uuid not null,
    year            integer not null,
    direction       text not null,
    per_hour        bigint not null constraint certificate_rate_positive check (per_hour > 0),
    primary key (register_id, year, direction),
    foreign key (register_id, year) references certificate_terms (register_id, year)
);

-- The balance that the year's first reserve found (CE-7).
alter table chosen_programme add column frozen bigint constraint chosen_programme_frozen_not_negative check (frozen >= 0);

-- False for what a copy of the earlier version enters after this migration; a round gives it its place in the register.
alter table certificate add column is_registered boolean not null default true;
alter table certificate alter column is_registered set default false;
create index certificate_to_register on certificate (person_id) where not is_registered;

-- What staff has entered is active, under the number of its newest year. The other years' numbers are claims.
insert into certificate_account (person_id, school_id, register_id, number, number_source, state, tell_at)
select distinct on (person_id) person_id, school_id, school_id, number, 'ledger', 'active', 'epoch'
from certificate order by person_id, year desc;

insert into certificate_claim (person_id, source, number, is_open, noted_at)
select person_id, 'ledger', number, true, max(entered_at) from certificate group by person_id, number;

insert into certificate_told (person_id, version, school_id, year, nominal, chosen_on, is_usable)
select distinct on (c.person_id) c.person_id, floor(extract(epoch from max(c.entered_at) over (partition by c.person_id)) * 1000)::bigint,
    c.school_id, c.year, c.nominal, c.chosen_on, k.school_id is null
from certificate c left join certificate_cap k on k.school_id = c.school_id and k.year = c.year
order by c.person_id, c.year desc;

insert into certificate_register (register_id) select school_id from certificate_cap union select school_id from certificate_regulation;
