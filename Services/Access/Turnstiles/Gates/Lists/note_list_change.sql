-- revision 2
-- Notes in list_change whatever may change an allow-list, whoever writes it: also a command, or an older copy of the service.

-- For a row that names its school.
create or replace function note_list_change() returns trigger language plpgsql set search_path from current as $$
begin
    if tg_table_name = 'directory_school' then
        insert into list_change (school_id) values (new.id);
    else
        insert into list_change (school_id)
        select distinct school from unnest(array[old.school_id, new.school_id]) as school where school is not null;
    end if;
    return null;
end $$;

-- A card's schools are looked up when the note is taken: its owner may be moving to another in a transaction that this one cannot see.
-- A deleted card finds its schools by `list_user`, and an erasure notes them too (`WhatIsKept`).
create or replace function note_card_change() returns trigger language plpgsql set search_path from current as $$
begin
    insert into list_change (card_id) values (coalesce(new.id, old.id));
    return null;
end $$;

create or replace trigger list_of_card after insert or delete on card
    for each row execute function note_card_change();
create or replace trigger list_of_changed_card after update on card
    for each row
    when ((old.person_id, old.value, old.mask, old.status, old.valid_until)
        is distinct from (new.person_id, new.value, new.mask, new.status, new.valid_until))
    execute function note_card_change();

create or replace trigger list_of_pupil after insert or delete on directory_pupil
    for each row execute function note_list_change();
create or replace trigger list_of_moved_pupil after update on directory_pupil
    for each row when ((old.school_id, old.ended) is distinct from (new.school_id, new.ended)) execute function note_list_change();
create or replace trigger list_of_staff after insert or update or delete on directory_role
    for each row execute function note_list_change();

-- A school's midnight ends temporary cards.
create or replace trigger list_of_school after insert on directory_school
    for each row execute function note_list_change();
create or replace trigger list_of_school_in_other_zone after update on directory_school
    for each row when (old.time_zone <> new.time_zone) execute function note_list_change();

create or replace trigger list_of_device after insert on device
    for each row execute function note_list_change();
create or replace trigger list_of_changed_device after update of school_id, name, ended, settings on device
    for each row execute function note_list_change();
