-- Academic hours of the whole period. Null where the organisation has not said: they are counted from each group's weekly times.
alter table programme add column hours integer constraint programme_hours_sensible check (hours between 1 and 5000);

-- A convenient address may be typed. It has no coordinates while no organisation is known in its street.
alter table convenient_address
    add column typed text not null default '',
    alter column latitude drop not null,
    alter column longitude drop not null,
    add constraint convenient_address_is_in_one_place check ((latitude is null) = (longitude is null)),
    add constraint convenient_address_says_something check (latitude is not null or typed <> '');
