-- A closing that was taken back is an opening without a last day: `until_on` is the latest day there is, so older copies see the period
-- as open too. Closing the period again ends it like any other opening.
alter table period_opening add column takes_back boolean not null default false;
