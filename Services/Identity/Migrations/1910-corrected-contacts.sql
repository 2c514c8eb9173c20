-- The office corrects the contacts that the school holds for a parent.
alter table contact add column phone_is_own boolean not null default false, add column replaced_phone text, add column replaced_email text;

comment on column contact.phone_is_own is 'Whether the person entered the telephone. A correction by the office then leaves it alone.';
comment on column contact.replaced_phone is
    'The listed telephone that the office corrected, empty if there was none. A list that repeats it does not undo the correction.';
comment on column contact.replaced_email is
    'The same for the e-mail address. While it is set, confirming the school''s address takes the person''s password.';

-- Registration asks for a telephone, so that of a person who has signed in is taken for his own.
update contact c set phone_is_own = true
where c.phone is not null and exists (
    select from person p where p.id = c.person_id and (p.is_welcomed or exists (select from login l where l.person_id = p.id)));
