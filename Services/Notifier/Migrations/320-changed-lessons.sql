-- The day's moved lessons, by which a new move is told from a known one.
alter table class_day add column moves jsonb;

-- Whoever has switched off every alert about a child by a channel does not get the new kind by it either.
insert into alert_choice (person_id, child_id, kind, channel, is_on)
select person_id, child_id, 'lessons', channel, false from alert_choice
where child_id <> person_id group by person_id, child_id, channel having not bool_or(is_on)
on conflict do nothing;
