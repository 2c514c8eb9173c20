-- Whether every step of the upload waits until no other long list is in memory; null where an earlier version has stored it.
alter table brought_list add column is_long boolean;
