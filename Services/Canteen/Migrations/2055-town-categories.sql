create table town_category (
    id uuid primary key,
    municipality_id uuid not null,
    version bigint not null default 1,
    title text not null constraint town_category_title_given check (title <> ''),
    kind text not null constraint town_category_kind_known check (kind in ('grade', 'document', 'home')),
    grade_from integer not null,
    grade_to integer not null,
    meals text[] not null,
    budget text not null constraint town_category_budget_known check (budget in ('federal', 'regional', 'municipal')),
    rates jsonb not null,
    valid_until date,
    ended boolean not null default false,
    constraint town_category_grades_in_order check (grade_from <= grade_to)
);
create index town_category_of_municipality on town_category (municipality_id);
comment on table town_category is 'One row is a category of free meals that a municipality has entered for all its schools.';
comment on column town_category.rates is 'The daily rates, oldest first, each with its first day and its amount in kopecks.';
comment on column town_category.ended is 'The municipality has deleted the category.';

create table town_category_link (
    category_id uuid primary key references meal_category,
    town_category_id uuid not null references town_category,
    school_id uuid not null,
    own_rates jsonb not null,
    constraint town_category_link_one_in_school unique (town_category_id, school_id)
);
comment on table town_category_link is 'One row is a school''s category of free meals that follows a category of its municipality.';
comment on column town_category_link.own_rates is
    'The rates that the school had when it linked its category, which hold before the municipality''s first rate. Empty for a copy.';
