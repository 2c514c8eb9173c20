-- Everybody has one session, whose renewal token is his identifier. A till's key is its identifier too.
truncate identity.renewal, identity.session;
insert into identity.session (id, person_id, started_at, last_seen_at, expires_at)
select id, id, now(), now(), now() + interval '30 days' from identity.person where not ended;
insert into identity.renewal (token_hash, session_id, issued_at)
select sha256(convert_to(id::text, 'UTF8')), id, now() from identity.session;
update canteen.till set key_hash = sha256(convert_to(id::text, 'UTF8'));
