-- The result of each night's verification of the books, for all copies; see VerifyNightly.
create table books_check (
    night date primary key,
    checked_at timestamptz not null,
    difference text                                 -- the first one; null: the books are right
);
