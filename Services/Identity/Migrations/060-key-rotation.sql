-- The key under which this person's recovery codes were hashed, sealed like the secret; set when secrets.key is rotated, because a hash
-- cannot be made again without its code. Null: it is derived from the key that sealed the secret.
alter table second_factor add column codes_key bytea;
