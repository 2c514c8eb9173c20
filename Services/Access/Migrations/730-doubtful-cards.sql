-- Cards that are in a list with zeros for the bits that its readers see and their numbers do not say.
alter table allow_list add column doubtful uuid[] not null default '{}';
update list_school set review_at = 'epoch';
