-- A list can change the school's address of a person just as the office's form can.
alter table contact add column email_needs_proof boolean not null default false;

comment on column contact.email_needs_proof is
    'Whether the school has changed the address. Confirming it takes the password, or the session of a person who has no password.';
comment on column contact.replaced_email is
    'The listed e-mail address that the office corrected, empty if there was none. A list that repeats it does not undo the correction.';

update contact set email_needs_proof = true where replaced_email is not null;
