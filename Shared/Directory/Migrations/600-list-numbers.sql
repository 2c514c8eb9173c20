-- A person's number in the lists of each school, by the school's identifier. At a school that is not named, `roster_number` holds.
alter table directory_person add column list_numbers jsonb not null default '{}';
create index directory_person_list_numbers on directory_person using gin (list_numbers jsonb_path_ops) with (fastupdate = off);
