alter table withdrawn_menu add column caterer_id uuid;
comment on column withdrawn_menu.caterer_id is
    'The caterer who had published the day last and is not admitted on it; null if the kitchen withdrew it.';

create table kept_menu (
    school_id uuid not null,
    day date not null,
    caterer_id uuid not null,
    version bigint not null,
    meals jsonb not null,
    primary key (school_id, day, caterer_id)
);
comment on table kept_menu is
    'One row is a caterer''s menu that was withdrawn with his admission. It returns when he is admitted and the day has no menu.';
comment on column kept_menu.version is 'The version of the withdrawal. Of two admitted caterers, the later one''s menu returns.';
