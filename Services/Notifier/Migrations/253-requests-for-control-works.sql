-- A teacher's request for a control work is an errand for the deputy head, and the answer is one for the teacher.
alter table staff_errand drop constraint staff_errand_kind_known;
alter table staff_errand add constraint staff_errand_kind_known
    check (kind in ('unpaidMeal', 'missingMenu', 'visitor', 'controlWorkAsked', 'controlWorkAllowed', 'controlWorkDeclined'));
-- The group that is to write the work; null for a whole class.
alter table staff_errand add column group_id uuid;
