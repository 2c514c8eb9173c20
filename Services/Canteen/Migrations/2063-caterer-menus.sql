alter table menu add column caterer_id uuid;
comment on column menu.caterer_id is 'The caterer whose office published the day. Null once the school has published or changed it itself.';
comment on column cycle_day.school_id is 'The school, or the caterer, whose cyclic menu it is.';
comment on column product.school_id is 'The school that sells the product, or the caterer in whose price list it stands.';
create index withdrawn_menu_by_day on withdrawn_menu (school_id, day);

create table price_decision (
    school_id uuid not null,
    caterer_id uuid not null,
    digest uuid not null,
    primary key (school_id, caterer_id)
);
comment on table price_decision is 'One row is the last price list of a caterer that a school has taken over or declined.';
comment on column price_decision.digest is 'Derived from the names, groups, prices and allergens of that list.';
