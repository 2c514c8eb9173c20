-- What entitled a recipient when an e-mail, a push or a message was written, so that a later change of rights can stop it.

alter table letter add column grounds text[];
comment on column letter.grounds is 'The rights that the recipient must still have when it is sent; null if an older version queued it.';

alter table ping add column grounds text[];
comment on column ping.grounds is 'The rights that the recipient must still have when it is sent; null if an older version queued it.';

alter table message_copy add column is_staff boolean not null default false;
comment on column message_copy.is_staff is 'Whether its owner worked at one of the message''s schools when it was written.';

update message_copy c set is_staff = true
from message m, (select distinct person_id, school_id from directory_role) held
where c.person_id = held.person_id and m.id = c.message_id and held.school_id = any(m.school_ids);
