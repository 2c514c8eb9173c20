-- Names a set-aside row in every list that repeats, corrects or posts it; null for the other rows of pupils.
alter table opening_row add column aside_id uuid;
-- Whether its rows have their aside_id.
alter table opening_list add column is_linked boolean not null default false;
-- Whether it was sent without an act of its own.
alter table opening_list add column is_correction boolean not null default false;
-- Its set-aside rows that Ledger has paid out; null until Ledger knows its rows.
alter table opening_list add column paid_out uuid[];
