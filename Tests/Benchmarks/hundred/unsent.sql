-- The demo's day has sent today's digests. They are taken back, and wait until `day.py` makes them due.
truncate notifier.digest, notifier.letter, notifier.mailed cascade;
delete from notifier.digest_due a using notifier.digest_due b where a.person_id = b.person_id and a.id > b.id;
update notifier.digest_due set quiet_from = date :'today', quiet_until = date :'today' + 1 + time '19:00';
