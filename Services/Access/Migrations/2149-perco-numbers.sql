create unique index device_perco_number_is_unique on device ((coalesce(settings ->> 'server', name)), (settings ->> 'serial'))
    where not ended and settings ->> 'make' = 'perco';
