-- A family may apply for SMS alone.
alter table information_application alter column email drop not null;
comment on column information_application.email is 'The address in the application; null if the family has applied for no e-mail.';
