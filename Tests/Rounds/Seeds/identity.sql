select put('school'), put('class', 'grade', '5', 'letter', 'А');
select put('person', 'kind', 'pupil', 'gender', 'female', 'accent', 'sea');
select put('person', 'id', own(2)::text, 'kind', 'guardian', 'gender', 'female', 'accent', 'sea');
select put('pupil', 'class_id', own()::text, 'account_number', left(own()::text, 8) || '00');

-- round DueOrders fails in order_line
-- served: state = 'done' from order_line where id = own()
select put('order_line', 'kind', 'leaving', 'state', 'ahead', 'from_class_id', own()::text, 'effective_on', '2026-11-27');

-- round DueTransfers fails in transfer
-- served: state = 'confirmed' and version = 2 from transfer where id = own()
select put('class', 'id', own(2)::text, 'grade', '5', 'letter', 'Б');
select put('transfer', 'from_class_id', own()::text, 'to_class_id', own(2)::text,
    'accepted_from', '2026-11-27', 'accepted_by', own(2)::text, 'accepted_at', '2026-11-20');

-- round DuePlacements fails in school
-- served: municipality_id is null and version = 2 from school where id = own()
select put('school', 'id', own(3)::text, 'code', own(3)::text, 'is_municipality', 'true');
update school set version = 1, municipality_id = own(3),
    placements = jsonb_build_array(jsonb_build_object('municipalityID', own(3), 'last', '2020-01-15')) where id = own();

-- round DueYearChanges fails in year_change
-- served: times_applied = 1 from year_change where school_id = own()
select put('year_change', 'id', derived('change of year 2025'),
    'year', '2025', 'state', 'scheduled', 'day_on', '2026-08-15', 'confirmed_by', own(2)::text);

-- round DueRightsEndings fails in rights_ending
-- served: ended from guardianship where child_id = own()
select put('guardianship', 'guardian_id', own(2)::text, 'source', 'roster');
select put('rights_ending', 'guardian_id', own(2)::text);

-- round DueRightsEndings fails in deletion_request
-- served: refused is not null from deletion_request where id = own()
select put('guardianship', 'guardian_id', own(2)::text, 'source', 'roster', 'ended', 'true');
select put('deletion_request', 'requested_by', own(2)::text);

-- round DueRightsEndings fails in consent_lapse
-- served: turns = 1 from consent_lapse where person_id = own()
select put('guardianship', 'guardian_id', own(2)::text, 'source', 'roster', 'ended', 'true');
select put('consent', 'text_id', '00000000-0000-7000-8000-000000000c01', 'given', 'true', 'by_person_id', own(2)::text);

-- round Housekeeping fails in guardianship
-- served: ended from guardianship where child_id = own()
select put('guardianship', 'guardian_id', own(2)::text, 'source', 'roster', 'until_on', '2020-01-15');

-- round Housekeeping fails in deletion_request
-- served: done_at is not null from deletion_request where id = own()
select put('deletion_request', 'person_id', own(2)::text);
