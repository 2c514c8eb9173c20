-- The loan ended on `returned_on` because the reader lost the book, and the copy was written off on that day.
alter table library_loan add column is_lost boolean not null default false;
create index library_loan_lost on library_loan (school_id) where is_lost;
