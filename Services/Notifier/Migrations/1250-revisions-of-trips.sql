-- The edits that the families were told of, oldest first, as `TripRevision`.
alter table trip add column revisions jsonb not null default '[]';

-- What the latest change of `paid_kopecks` gave back; zero after a charge.
alter table trip_payment add column returned_kopecks bigint not null default 0;
