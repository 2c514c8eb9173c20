-- Comments on released tables of Access. Only `deploy/schema` applies them, to its temporary database.

comment on table device is
    'One row is a device that reports passages at a school, such as a turnstile, or the stand-in for a guard''s desk, to which passages '
    'entered by hand belong.';
comment on table card is 'One row is a card, bracelet or fob that was given to one person, with its present status.';
comment on table passage is 'One row is one passage of a known person into or out of a school, read by a device or entered by a guard.';
comment on table presence is 'One row is the latest known state of one person: at which school, whether inside, and since when.';
comment on table library_book is 'One row is a title in a school''s library, whose physical copies are rows of `library_copy`.';
comment on table library_loan is 'One row is a loan of one copy of a book to one reader, which is open while `returned_on` is null.';
comment on table wardrobe_coat is
    'One row is a person''s latest use of a school''s cloakroom: the hook that holds the coat, or that the coat was collected.';
comment on table spare_card is 'One row is a card that a school keeps to lend to people who have forgotten their own.';
comment on table allow_list_entry is
    'One row is one card of one user in an allow-list for gates, or the record that the card was removed from that list.';
