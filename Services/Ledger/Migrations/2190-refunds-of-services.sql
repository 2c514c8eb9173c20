-- A waiting request about a paid service goes to the school whose provider was paid, and not to the pupil's new school.
alter table refund_request disable trigger refund_request_ends_once;
update refund_request r set school_id = s.school_id
from service_due d join paid_service s on s.id = d.service_id
where r.state = 'asked' and d.account_id = r.account_id and d.charge_id = r.charge_id and s.school_id <> r.school_id
    and s.contract_id is null and s.trip_place_id is null;
alter table refund_request enable trigger refund_request_ends_once;
