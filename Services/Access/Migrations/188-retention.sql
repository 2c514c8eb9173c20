-- What stays of a reading after its term: eight bytes of a hash of its key, by which a repeat is still recognised.
-- A device's fingerprints are spread over 1024 rows, so that a lookup reads one short array.
create table swept_reading (
    device_id uuid not null,
    bucket bigint not null,
    fingerprints bigint[] not null,
    primary key (device_id, bucket)
);

create index raw_reading_received on raw_reading (received_at);
create index reading_received on reading (received_at);
