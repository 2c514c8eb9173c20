-- Ledger keeps no names (D-05), and Directory no longer stores a school's contact persons here.
update directory_school set contacts = '[]' where contacts <> '[]';
