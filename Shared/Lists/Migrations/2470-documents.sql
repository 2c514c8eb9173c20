-- Whether the content is the JSON of what an importer has read from a file that is no table.
alter table brought_list add column is_document boolean not null default false;
