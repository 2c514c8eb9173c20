-- The reminder to close a month looks for the pupils who are compensated at home.
create index meal_entitlement_of_category on meal_entitlement (category_id);
