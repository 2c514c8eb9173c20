-- Blocked because its family said that it was lost: then they may open it again. Any other blocked card only the school opens.
alter table card add column is_lost boolean not null default false;
