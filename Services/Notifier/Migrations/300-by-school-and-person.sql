-- What waits on a home page is a few of a child's thousands of notices.
create index notice_waiting on notice (child_id, kind, day) where kind in ('lowBalance', 'loan', 'course') and not ended;

create index announcement_of_writer on announcement (written_by);
create index information_application_of_school on information_application (school_id);
create index staff_notice_of_transfer on staff_notice (transfer_id);

-- For a person's file.
create index staff_notice_of_child on staff_notice (child_id);
create index access_letter_of_person on access_letter (person_id);

-- The round passes by the certificates whose parents have been told.
create index child_certificate_untold on child_certificate (school_id, year, told_for) where is_shrinking;
drop index child_certificate_shrinking;
