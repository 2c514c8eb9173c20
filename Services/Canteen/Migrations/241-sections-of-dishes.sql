-- «Раздел» of the federal forms, as the school writes it. Where it is empty, it is guessed from the name.
alter table dish add column section text not null default '';
