-- A menu that was withdrawn leaves `menu`. Its last version stays here, so that a menu published for that day later outranks it.
create table withdrawn_menu (
    id uuid primary key,
    school_id uuid not null,
    day date not null,
    version bigint not null
);
