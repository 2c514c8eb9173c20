-- The gate's clock was lost. passed_at then only keeps the order, and is the latest moment that is possible.
alter table gate_passage add column is_time_unknown boolean not null default false;
