select put_directory();

-- round ChargeFreedMeals fails in freed_meal
-- served: count(*) = 0 from freed_meal where person_id = own()
-- However many of the poisoned school come first.
insert into freed_meal select own(), date '2020-01-15' + n, 'lunch' from generate_series(0, 250) n where n = 0 or own()::text like '1%';

-- round ReturnDoubleCharges fails in double_charge
-- served: undone_because is not null from sale where id = own()
select put('sale', 'kind', 'collective', 'state', 'completed'), put('attempt', 'state', 'accepted');
select put('sale', 'id', own(2)::text, 'kind', 'personal', 'state', 'completed'), put('double_charge', 'till_sale_id', own(2)::text);

-- round GivingUpForgotten fails in attempt
-- served: state = 'withdrawing' from attempt where sale_id = own()
select put('sale', 'kind', 'personal', 'state', 'pending'), put('attempt', 'state', 'asked', 'asked_at', '2020-01-15');

-- round PublishNewYearMeals fails in year_change
-- served: coalesce(told ->> 'version' = '1', false) from year_change where id = own()
select put('year_change', 'watched_until', '2199-01-01',
    'plan', jsonb_build_object('changeID', own(), 'version', 1, 'schoolID', own(), 'year', 2026,
    'state', 'applied', 'timesApplied', 1, 'day', '2026-11-27', 'classes', '[]'::jsonb, 'pupils', '[]'::jsonb,
    'ended', false)::text);

-- round OwedCompensation fails in compensation_due
-- served: owed_kopecks is not null from compensation_due where school_id = own()
select put('compensation_due');

-- round CountPortions fails in portion_day
-- served: count(*) = 15 from portion_day where school_id = own()
update directory_school set municipality_id = '33333333-0000-4000-8000-000000000001' where id = own();

-- round RemindOfMenu fails in menu_due
-- served: version = 2 from menu_due where school_id = own()
select put('menu', 'day', '2026-11-26'), put('menu_due');

-- round FollowAdmissions fails in withdrawn_menu
-- served: version = 2 from withdrawn_menu where school_id = own()
select put('menu', 'day', (current_date + 7)::text, 'caterer_id', own(2)::text);

-- round WarnOfEndingDocuments fails in meal_entitlement
-- served: warned_of is not null from meal_entitlement where id = own()
select put('meal_category', 'kind', 'document', 'budget', 'regional', 'grade_to', '11'), put('meal_entitlement', 'valid_until', '2026-12-01');

-- round PublishComingMeals fails in stale_order
-- served: count(*) = 0 from stale_order where person_id = own()
select put('stale_order', 'person_id', own()::text);
