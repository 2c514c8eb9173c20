-- The card that was read, which decides whether an exit with a suspended or expired card counts.
alter table reading add column card_id uuid;
-- In place of direction, for a suspended or expired card. An older Access would count every reading that has a direction.
alter table reading add column lapsed_direction text;
-- The device's clock was lost. occurred_at then only keeps the order, and is the latest moment that is possible.
alter table reading add column is_time_unknown boolean not null default false;
create index reading_without_time on reading (device_id, received_at) where is_time_unknown;

-- As in reading.
alter table passage add column is_time_unknown boolean not null default false;
alter table ended_passage add column is_time_unknown boolean not null default false;
alter table refusal add column is_time_unknown boolean not null default false;
alter table passage_correction add column was_time_unknown boolean not null default false;
-- Equal to since if the time of that passage is unknown. An older Access changes only since.
alter table presence add column untimed_since timestamptz;
-- The card's holder may have gone through: the card is blocked, the gate may have stayed shut, or the day is unknown.
alter table refusal add column is_doubtful boolean not null default false;
create index refusal_without_day on refusal (device_id, occurred_at) where is_doubtful and is_time_unknown and not was_let_through;
