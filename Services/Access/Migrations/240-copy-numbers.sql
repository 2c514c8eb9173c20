-- Every spelling of an inventory number has the same digits from 1 to 9: the few copies that share them are compared in Swift.
create index library_copy_by_digits on library_copy (school_id, regexp_replace(number, '[^1-9]', '', 'g')) where number is not null;
