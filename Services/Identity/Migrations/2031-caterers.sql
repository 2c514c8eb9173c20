alter table school
    add column is_caterer boolean not null default false,
    add constraint school_caterer_stands_alone check (not is_caterer or (not is_municipality and municipality_id is null));
comment on column school.is_caterer is 'True for a caterer, who has staff but no classes, pupils or modules.';

create table caterer_admission (
    id uuid primary key,
    school_id uuid not null references school (id),
    caterer_id uuid not null references school (id),
    first_day date not null,
    last_day date check (last_day >= first_day),
    roles_decided boolean not null default false
);
create index caterer_admission_by_school on caterer_admission (school_id, first_day);
create index caterer_admission_by_caterer on caterer_admission (caterer_id);
comment on table caterer_admission is 'One row is a span of days for which a director has admitted a caterer to his school.';
comment on column caterer_admission.last_day is 'Null while no end is set.';
comment on column caterer_admission.roles_decided is
    'Whether the director has said which kitchen and cashier roles end with the admission.';
