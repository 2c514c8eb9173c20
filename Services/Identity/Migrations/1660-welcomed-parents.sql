-- Whether a parent without a login has been led through the consents and the questions about e-mails, at a sign-in through Gosuslugi.
alter table person add column is_welcomed boolean not null default false;

update person p set is_welcomed = true
where p.id in (select person_id from session union select person_id from device)
    and not exists (select from login l where l.person_id = p.id);
