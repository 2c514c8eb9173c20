-- From this day on a monthly service is charged for months without school days too; null: it is not.
alter table paid_service add column holidays_paid_from date;
-- What is offered within one summer is meant for it.
update paid_service set holidays_paid_from = offered_from
where rhythm = 'month' and extract(month from offered_from) between 6 and 8
    and offered_until < make_date(extract(year from offered_from)::integer, 9, 1);

alter table year_change
    -- The latest `YearChangeChanged`.
    add column plan jsonb,
    -- Up to this day, what it does to subscriptions is worked out again; null unless it is scheduled or applied.
    add column watched_until date,
    -- When that was last done; null while it is due.
    add column counted_at timestamptz,
    -- The `NewYearServicesChanged` that was last published.
    add column told jsonb;
