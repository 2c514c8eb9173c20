-- Each batch that deletes old waiting cards finds its rows by this index.
create index waiting_card_by_age on waiting_card (arrived_at);
