select put_directory();

-- round EndTemporaryCards fails in card
-- served: status = 'ended' and version = 2 from card where id = own()
select put('card', 'number', left(own()::text, 8), 'kind', 'temporary', 'status', 'active', 'valid_until', '2020-01-15');
select put('spare_card', 'card_id', own()::text);

-- round EndLeaversCards fails in card
-- served: status = 'ended' and version = 2 from card where id = own()
update directory_pupil set ended = true where id = own();
select put('directory_begun_day'), put('card', 'number', left(own()::text, 8), 'kind', 'serviceCard', 'status', 'active');

-- round NoticeSilentDevices fails in device_silence
-- served: version = 1 from device_silence where device_id = own()
select put('device', 'last_seen_at', '2020-01-15', 'settings', '{"sendsSignsOfLife": true}');

-- round ReviewDeviceMessages fails in device_silence
-- served: ended and version = 2 from device_silence where device_id = own()
select put('device', 'last_seen_at', '2020-01-16'), put('device_silence');

-- round SendGateModes fails in unsent_gate_mode
-- served: count(*) = 0 from unsent_gate_mode where school_id = own()
select put('unsent_gate_mode');

-- round SendLists fails in list_school
-- served: count(*) = 0 from list_school where school_id = own() and review_at = 'epoch'
select put('list_school', 'review_at', 'epoch');

-- round RemindOfBooks fails in library_loan
-- served: version = 2 from library_loan where id = own()
select put('library_book', 'kind', 'fiction'), put('library_copy'), put('library_loan');

-- round SweepGateRecords fails in refusal
-- served: count(*) = 0 from refusal where id = own()
select put('device'), put('refusal');

-- round EraseVisitors fails in visitor
-- served: count(*) = 0 from visitor where id = own()
select put('visitor');
