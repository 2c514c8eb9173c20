-- Until when an upload waits for a decision, where that is longer than a day.
alter table brought_list add column kept_until timestamptz;
