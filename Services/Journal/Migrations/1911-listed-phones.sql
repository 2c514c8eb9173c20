-- The telephones that schools hold for parents, for the list of an extended-day group.
create table listed_phone (
    account_id uuid primary key,
    person_id uuid not null,
    phone text,
    ended boolean not null,
    version bigint not null
);
create index listed_phone_by_person on listed_phone (person_id);

comment on table listed_phone is 'One row is the telephone that a school holds for one account of an adult, as Identity published it.';
comment on column listed_phone.person_id is 'The account itself, or the one into which it was merged.';
