-- From when until when no daily or weekly letter is due to somebody; at any other moment he is looked at. A row with the defaults asks
-- for a look at once. One person may have many rows, so that nobody who adds one waits for whoever writes letters.
create table digest_due (
    id uuid primary key default gen_random_uuid(),
    person_id uuid not null,
    quiet_from timestamptz not null default 'epoch',
    quiet_until timestamptz not null default 'epoch'
);
create index digest_due_of_person on digest_due (person_id);
create index digest_due_from on digest_due (quiet_from);
create index digest_due_until on digest_due (quiet_until);

create function look_at_reader_again() returns trigger language plpgsql set search_path from current as $$
begin
    insert into digest_due (person_id) values (coalesce(new.person_id, old.person_id));
    return null;
end
$$;
create trigger contact_changed after insert or update on contact for each row execute function look_at_reader_again();
create trigger letter_choice_changed after insert or update or delete on letter_choice for each row execute function look_at_reader_again();
create trigger consent_changed after insert or update or delete on consent for each row execute function look_at_reader_again();
create trigger application_changed after insert or update on information_application for each row execute function look_at_reader_again();
create trigger returned_address_changed after update or delete on returned_address for each row execute function look_at_reader_again();
create trigger digest_deleted after delete on digest for each row execute function look_at_reader_again();

insert into digest_due (person_id) select person_id from contact;
