-- The few passages that were changed after they had been recorded, which consumers fetch when they catch up.
create index passage_changed on passage (id) where version > 0;
