-- A family whose child has no certificate asks for one: the number of such a request is empty.
alter table typed_certificate
    drop constraint typed_certificate_number_ten_digits,
    add constraint typed_certificate_number_ten_digits
        check (number ~ '^[0-9]{10}$' or number = '' and not was_activated);
