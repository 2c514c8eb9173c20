alter table school add column gradebook_name text, add column gradebook_address text,
    add constraint school_gradebook_is_whole check ((gradebook_name is null) = (gradebook_address is null));
comment on column school.gradebook_name is 'The system in which the school keeps its marks while its modules have no-gradebook.';
comment on column school.gradebook_address is 'The https address of that system.';
