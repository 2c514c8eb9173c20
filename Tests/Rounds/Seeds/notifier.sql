select put_directory();

-- round SendErrands fails in staff_errand
-- served: told_at is not null from staff_errand where id = own()
select put('staff_errand', 'kind', 'missingMenu', 'heard_at', '2020-01-15');

-- round SendAlerts fails in alert
-- served: state <> 'waiting' or due_at > '2021-01-01' from alert where person_id = own()
select put('alert', 'kind', 'marks', 'channel', 'email');

-- round SendPings fails in alert
-- served: state <> 'waiting' or due_at > '2021-01-01' from alert where person_id = own()
select put('alert', 'kind', 'marks', 'channel', 'push');

-- round DigestWorker fails in digest_due
-- served: count(*) = 0 from digest_due where person_id = own() and quiet_until = 'epoch'
select put('contact', 'language', 'ru'), put('digest_due');

-- round SettleEvenings fails in evening_meeting
-- served: count(*) = 0 from evening_meeting where id = own()
select put('announcement'), put('question'),
    put('evening', 'starts_at', '2199-01-01 15:00Z', 'ends_at', '2199-01-01 16:00Z', 'slot_minutes', '10'),
    put('evening_meeting', 'held_until', '2020-01-15');

-- round SendFamilyChanges fails in family_change
-- served: due_at is null or due_at > '2021-01-01' from family_change where person_id = own()
insert into family_change (person_id, child_id, changed_by, about, deed, path, changed_at, due_at)
values (own(), own(), own(), own(), '{}', '/', '2199-01-01', '2020-01-15');

-- round TellOfUnusualDays fails in unusual_days_told
-- served: count(*) = 1 from unusual_days_told where school_id = own()
select put('school_hours');

-- round TellOfNewYear fails in year_change
-- served: looked_at is not null from year_change where id = own()
select put('year_change', 'watched_until', '2199-01-01', 'heard_at', '2020-01-15',
    'plan', jsonb_build_object('changeID', own(), 'version', 1, 'schoolID', own(), 'year', 2026,
    'state', 'applied', 'timesApplied', 1, 'day', '2026-11-27', 'classes', '[]'::jsonb, 'pupils', '[]'::jsonb,
    'ended', false)::text);

-- round FollowTrips fails in trip_answer
-- served: state = 'away' from trip_answer where trip_id = own()
select put('announcement', 'kind', 'trip'), put('question'), put('trip_answer'),
    put('trip', 'from_on', '2199-01-01', 'until_on', '2199-01-01', 'begins_at', '2199-01-01',
    'leaves_at', '09:00', 'returns_at', '14:00');

-- round CountDownNominals fails in notice
-- served: count(*) = 1 from notice where child_id = own()
select put('child_certificate', 'year', '2026', 'is_shrinking', 'true', 'nominal_kopecks', '1200000');

-- round CountDownProlongations fails in notice
-- served: count(*) = 2 from notice where child_id = own()
select put('notice', 'kind', 'enrolment', 'audience', 'guardians', 'topic', 'certificate', 'day', '2026-11-26',
    'facts', '{"value": "prolonged", "text": "Шахматы", "until": "2026-12-03"}');
