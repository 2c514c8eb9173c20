-- Grades, meals and budget belong to the dated rate.
alter table meal_rate add column terms jsonb;
comment on column meal_rate.terms is
    'The grades, meals, paying budget and percentages of the rate; null where the columns of its category hold.';

alter table meal_category add column is_varied boolean not null default false;
comment on column meal_category.is_varied is 'Its rates may differ in grades or meals; otherwise its own columns hold on all days.';

alter table town_category_link add column from_on date;
comment on column town_category_link.from_on is
    'The first day on which the school follows the category; null if it follows from the category''s first rate.';
