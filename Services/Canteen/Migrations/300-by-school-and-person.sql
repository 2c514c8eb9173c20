-- What a school's pages read.
create index meal_wish_of_school on meal_wish (school_id, is_standing, from_on);
create index class_ration_of_school on class_ration (school_id);
create index known_subsidy_of_school on known_subsidy (school_id);
create index till_of_school on till (school_id);
create index complaint_of_sale on complaint (sale_id);

-- A till's supply, and the export and erasure of one person.
create index known_card_of_person on known_card (person_id);
create index booked_charge_of_person on booked_charge (person_id);
create index unknown_charge_of_person on unknown_charge (person_id);
create index known_refund_of_person on known_refund (person_id);
create index sale_difference_of_person on sale_difference (person_id);

-- These had only the rows that still count; an export reads the others too.
drop index diet_of_person, known_subsidy_of_person, known_allowance_of_person;
create index diet_of_person on diet (person_id);
create index known_subsidy_of_person on known_subsidy (person_id);
create index known_allowance_of_person on known_allowance (person_id, day);
