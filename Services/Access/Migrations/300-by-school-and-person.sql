-- What a school's pages read.
create index device_of_school on device (school_id);
create index library_loan_of_book on library_loan (book_id) include (copy_id) where returned_on is null;

-- The export and erasure of one person. A reading is written without its person, and comes into the index when it is understood.
create index reading_of_person on reading (person_id) where person_id is not null;
create index library_leaver_of_person on library_leaver (person_id);
create index wardrobe_coat_of_person on wardrobe_coat (person_id);

-- The cards that waited for somebody, when he is heard of.
create index waiting_card_of_person on waiting_card (person_number);
