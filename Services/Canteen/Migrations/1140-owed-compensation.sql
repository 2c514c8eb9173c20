-- What the month's days come to with all later corrections, as Ledger was last told; null until it is counted.
alter table compensation_due add column owed_kopecks bigint;
