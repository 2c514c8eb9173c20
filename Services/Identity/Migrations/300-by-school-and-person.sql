-- What a school's pages read.
create index invitation_of_staff on invitation (school_id) where kind = 'staff';
create index invitation_ever_by_class on invitation (class_id);
create index terminal_visit_by_terminal on terminal_visit (terminal_id, touched_at);
create index consent_text_by_school on consent_text (school_id);
create index merging_by_schools on merging using gin (schools);

-- The page, export and erasure of one person.
create index session_by_person on session (person_id);
create index invitation_by_user on invitation (used_by) where used_by is not null;
create index offered_grant_by_child on offered_grant (child_id);
create index guardianship_by_giver on guardianship (granted_by) where granted_by is not null;
create index password_ticket_by_person on password_ticket (person_id);
create index deletion_request_by_person on deletion_request (person_id);
create index merging_by_extra on merging (extra_id);
create index contract_by_child on contract (child_id);
create index contract_by_guardian on contract (guardian_id);
drop index terminal_visit_by_child;
create index terminal_visit_by_child on terminal_visit (child_id);
create index person_by_typed_number on person (lower(roster_number));

-- What housekeeping deletes when its time is over.
create index session_by_end on session (least(ended_at, expires_at));
create index renewal_by_use on renewal (used_at) where used_at is not null;
create index device_by_last_use on device (seen_at);
