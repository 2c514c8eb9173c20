-- Each batch of the hourly clean-up finds its rows by an index. Digests are never deleted, so their table grows for years.
create index digest_with_content on digest (day) where content is not null or subject <> '';
create index alert_by_age on alert (happened_at);
