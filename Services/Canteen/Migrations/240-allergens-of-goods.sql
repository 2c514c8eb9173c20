-- In the kitchen's words, as for a dish: «молоко, глютен», or «нет». Empty until somebody has checked.
alter table product add column allergens text not null default '';
