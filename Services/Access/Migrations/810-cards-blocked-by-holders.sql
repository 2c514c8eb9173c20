-- The version at which the holder himself blocked the card. He opens it again only while it still has that version;
-- of blocks from before, nobody knows who made them, and a parent opens them.
alter table card add column blocked_by_holder_in bigint;
