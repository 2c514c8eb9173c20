-- One receipt is found by its top-up, without reading all that its desk has given.
create index receipt_of_transfer on receipt (transfer_id);
