-- The parents' evening that an automatic message is about. A later message on the same topic withdraws its unsent copies.
alter table message add column evening_id uuid, add column evening_topic uuid;
create index message_of_evening on message (evening_id, evening_topic) where evening_id is not null;

-- Whether the family was told that the teacher will not come.
alter table evening_wait add column is_suspension_told boolean not null default false;
