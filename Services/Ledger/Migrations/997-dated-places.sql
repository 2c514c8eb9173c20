-- The last day that the pupil began at a school before an order moved him. He eats on it, also if the order has closed his account.
alter table meals_account add column finishes_on date;

-- Set while an order about the pupil or the payer keeps the consent from holding. Unless that is undone, the consent ends then.
alter table auto_top_up add column suspended_until timestamptz;
