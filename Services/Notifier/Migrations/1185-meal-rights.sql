-- Canteen's rights to free meals, by which the forecast of a balance prices meals. A category's title, which names the grounds, is not copied.
create table meal_category (
    id          uuid primary key,
    school_id   uuid not null,
    kind        text not null,
    grade_from  integer not null,
    grade_to    integer not null,
    meals       text[] not null,
    rates       jsonb not null,
    valid_until date,
    ended       boolean not null,
    version     bigint not null
);
create index meal_category_of_school on meal_category (school_id);

create table meal_entitlement (
    id          uuid primary key,
    category_id uuid not null,
    child_id    uuid,                               -- null once it is deleted
    valid_from  date not null,
    valid_until date,
    version     bigint not null
);
create index meal_entitlement_of_child on meal_entitlement (child_id);
