-- The guard reads what was odd at the devices of his own school.
drop index reading_unknown_card, raw_reading_not_understood;
create index reading_unknown_card on reading (device_id, received_at) where outcome = 'unknownCard';
create index raw_reading_not_understood on raw_reading (device_name, received_at) where outcome <> 'readings';
