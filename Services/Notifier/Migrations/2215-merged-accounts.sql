-- An application for alerts follows its parent into the account that stays after a merging, and returns if that is undone.
alter table contact add column merged_into uuid, add column merging_version bigint not null default 0;
comment on column contact.merged_into is 'The account into which Identity has merged this one; null if it is not merged.';
comment on column contact.merging_version is 'The version of the event that `merged_into` comes from.';

alter table information_application add column made_for uuid;
comment on column information_application.made_for is 'The merged account for which it was recorded; null if it is the person''s own.';
create index information_application_of_merged on information_application (made_for) where made_for is not null;

alter table alert_choice add column made_for uuid;
comment on column alert_choice.made_for is 'The merged account for which it was chosen; null if it is the person''s own.';
create index alert_choice_of_merged on alert_choice (made_for) where made_for is not null;
