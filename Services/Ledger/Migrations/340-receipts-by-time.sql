-- The desk's pages begin at its newest receipts, and do not read all that it has ever given.
-- The default serves copies of the version before, which name no time.
alter table receipt add column taken_at timestamptz not null default now();

alter table receipt disable trigger receipt_never_changes;
update receipt r set taken_at = t.made_at from transfer t where t.id = r.transfer_id;
alter table receipt enable trigger receipt_never_changes;

create index receipt_of_desk on receipt (desk_id, taken_at);
