create table confirmed_phone (
    person_id uuid primary key references contact (person_id) on delete cascade,
    phone text not null,
    confirmed_at timestamptz
);
comment on table confirmed_phone is 'The number of a profile to which messages may go (TX-1). The row is deleted when that number changes.';
comment on column confirmed_phone.phone is 'The number, as contact.phone has it.';
comment on column confirmed_phone.confirmed_at is
    'When its owner entered the code; null for a number that received messages before codes existed, whose owner is asked to confirm.';

create table phone_code (
    id uuid primary key,
    person_id uuid not null references contact (person_id) on delete cascade,
    phone text not null,
    digest text not null,
    asked_at timestamptz not null,
    expires_at timestamptz not null,
    guesses integer not null default 0,
    is_void boolean not null default false
);
create index phone_code_of_person on phone_code (person_id, asked_at);
create index phone_code_asked on phone_code (asked_at);
comment on table phone_code is 'A code that confirms a telephone number (TX-1). It is kept for a day, to count the codes of one person.';
comment on column phone_code.id is 'Also the ID of the ping that carries the code.';
comment on column phone_code.phone is 'The only number to which the code is sent, and which it confirms.';
comment on column phone_code.digest is 'SHA-256 of the ID and the code, in base64.';
comment on column phone_code.asked_at is 'When the person asked for the code.';
comment on column phone_code.expires_at is 'From this moment the code is neither sent nor accepted.';
comment on column phone_code.guesses is 'How many wrong codes were entered for it.';
comment on column phone_code.is_void is 'Whether it was used or replaced, or the number has changed.';

-- A trigger does this, so that it also happens when a replica of an older version stores the new number.
create function unconfirm_phone() returns trigger language plpgsql as $$
begin
    delete from confirmed_phone where person_id = new.person_id;
    update phone_code set is_void = true where person_id = new.person_id and not is_void;
    delete from ping where person_id = new.person_id and kind = 'code' and ended_at is null;
    return null;
end
$$;
create trigger phone_changed after update of phone on contact
    for each row when (old.phone is distinct from new.phone) execute function unconfirm_phone();

-- The gateway is off until somebody ticks it, so only these numbers receive messages.
insert into confirmed_phone (person_id, phone)
select c.person_id, c.phone from contact c
where c.phone is not null
    and exists (select from alert_choice a where a.person_id = c.person_id and a.channel = 'gateway' and a.is_on);
