-- How many changes a question had when it was answered. A family that has answered since the last one need not read it.
alter table question_answered add column changes integer not null default 0;
update question_answered d set changes = q.changes from question q
where q.announcement_id = d.announcement_id and q.changes > 0 and not q.is_cancelled;
