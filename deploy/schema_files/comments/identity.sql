-- Comments on released tables of Identity. Only `deploy/schema` applies them, to its temporary database.

comment on table school is 'One row is a school, a municipality if `is_municipality` is set, or a caterer if `is_caterer` is.';
comment on table class is 'One row is a class of a school, named by its grade and letter.';
comment on table person is 'One row is a pupil, a guardian or a member of staff, whether or not that person has a login.';
comment on table role_held is 'One row is a role that a person holds or held at a school, for some roles in one class or subject.';
comment on table guardianship is 'One row is the present or ended access of one adult to one child, with the topics that it covers.';
comment on table invitation is 'One row is a single-use code by which a person registers or gains access to a child.';
comment on table login is 'One row holds the login name and the password hash of one person.';
comment on table session is
    'One row is a session that a person opened by signing in, which is kept for a time after it has ended or expired.';
comment on table signing_key is 'One row is a key pair that signs tokens during one period.';
comment on table merging is 'One row is a merger of two accounts of one guardian, in which `extra_id` was merged into `kept_id`.';
comment on table recovery_code is 'One row is a single-use code that a person can give instead of the second factor when signing in.';
comment on table transfer is 'One row is a request to move a pupil to another class or school, with its decision and progress.';
comment on table snils is 'One row holds the keyed hash and the last digits of one person''s СНИЛС, the state insurance number.';
comment on table past_class is
    'One row is a finished stay of a pupil in a class, with both days included and a null `from_on` if the beginning is unknown; the '
    'present stay is in `pupil`.';
comment on table year_change_decision is
    'One row is what a school has chosen for one pupil in a change of year, instead of the proposed decision.';
comment on table year_change_part is
    'One row is a service''s confirmation that it has followed a change of year, up to that change''s `version`.';
comment on table order_line is
    E'One row is one movement of one pupil, such as an enrolment or a change of class, as a line of an order (`pupil_order`).\n\n'
    'A cancelled line has the state ''cancelled''. Who cancelled it and when is not stored with it, and why is stored nowhere. '
    'Cancelling an order or a line by hand writes an `audit` row with the action ''order-cancelled'', which has the user, the time, the '
    'school and the number of lines, but names no order, line or pupil. Lines that are cancelled as a side effect, such as by a pupil''s'
    ' erasure, get no such row. `pupil_order.cancelled_at` says when an order lost its last line.';
comment on column order_line.reason is 'Why the pupil leaves. It is not the reason for a cancellation.';
comment on column audit.action is
    'What was done, as a fixed code such as ''role-given'', ''password-changed'' or ''order-cancelled''. `AuditAction` in '
    'Records/Audit/Audit.swift lists all codes.';
comment on column pupil.since_on is
    'The pupil''s first day in the present class. It is null if that day is unknown, or if the pupil has left or has no class. Earlier '
    'stays are in `past_class`.';
