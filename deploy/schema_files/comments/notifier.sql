-- Comments on released tables of Notifier. Only `deploy/schema` applies them, to its temporary database.

comment on table notice is
    'One row is one happening that concerns one child, such as a mark or a purchase. The feed, alerts and digests are all built from '
    'these rows.';
comment on column notice.id is
    'It is usually not the id of the source record but a hash of that id and a label, so that a repeated event finds the same row: a '
    'mark''s notice has `UUID.derived(from: markID, "notice")`. Some notices get a new id instead.';
comment on column notice.facts is
    'The details of the happening as a JSON object, such as a mark''s `subject`, `value` and `previous`, or a purchase''s `amount`. '
    'Pages and letters put them into the reader''s language. The keys depend on `kind`; `StoredFacts` in the Swift code defines them.';
comment on constraint notice_kind_known on notice is
    E'The less obvious kinds:\n'
    '''lesson'': a lesson is cancelled, moved, or as in the timetable again.\n'
    '''transfer'': a pupil''s move to another class or school, and other school records, such as a new year or a parent''s rights.\n'
    '''movement'': money moves without a purchase, such as to another child of the family, or by a recount.\n'
    '''service'': news of a paid service, the end of a document for free meals, or a meal order that the pupil changed.\n'
    '''loan'': a library book is due.\n'
    '''answer'': the canteen has answered a complaint.\n'
    '''course'': what has become of a pupil''s sign-up for a course.\n'
    '''enrolment'': news of a child''s place or certificate in supplementary education.\n'
    '''termRisk'': a grading period is heading for a failing mark.\n'
    '''unusualDay'': changed bells, holidays, the first day back, or days at home.\n'
    '''pickup'': a child has left the extended-day group.\n'
    '''returnedWork'': a teacher has returned handed-in work.';
comment on table alert is
    E'One row is the delivery of one notice to one adult by one channel, however often its event arrives.\n\n'
    'No key links an alert to its message. Due alerts of one person are gathered into a `letter` of kind ''alert'', or into rows of '
    '`ping` for the other channels. That letter has the same `person_id`, and its `queued_at` is the alerts'' `ended_at`.';
comment on column alert.channel is
    '''email'', ''push'' (web push to a browser) or ''gateway'' (the operator''s gateway to SMS or a messenger).';
comment on column alert.state is
    E'''waiting'': it has not been handed on yet.\n'
    '''told'': it was released to the queue `letter` or `ping`, which does not mean that it arrived. It may have no letter of its own,\n'
    'for example if another reader at the same address gets the same words.\n'
    '''dropped'': it was not sent, for example because it was outdated or the adult may no longer read it.';
comment on table letter is 'One row is one e-mail to one address in the outgoing queue, with the state of its delivery.';
comment on table digest is
    'One row is one guardian''s daily or weekly summary for one day. Its e-mail is the `letter` of kind ''digest'' with the same `id`. '
    'An empty digest has no letter, and neither has one that another reader''s letter to the same address covers.';
comment on constraint digest_state_known on digest is
    '''queued'': its letter is in the queue. ''empty'': there was nothing to report. The service does not write ''frozen'' or '
    '''sending''; the job `LettersOfBefore` moves rows in these states into the queue.';
comment on column letter_choice.with_weekly is 'Whether the guardian gets the weekly letter in addition to the daily one.';
comment on column ping.school_id is
    'The school whose news the ping carries. A telephone number from an application to a school gets only that school''s news.';
comment on table class_day is 'One row is a copy of one class''s lessons on one day, as Journal has last published them.';
comment on table lesson_record is 'One row is a copy of one lesson''s topic and homework, as Journal has last published them.';
comment on table child_account is
    'One row is a copy of one child''s balance, daily limit and spending on `day`, as Ledger has last published them.';
comment on table contact is 'One row holds one person''s e-mail address, telephone number and language for notifications.';
comment on table announcement_reading is
    'One row says when one person first read one announcement, and when the person confirmed that, if at all.';
comment on table appeal_entry is 'One row is one message in an appeal, from the person who appeals or from the one who answers.';
comment on table evening_meeting is
    'One row is a booked or proposed meeting of one teacher with one child''s family at a parents'' evening.';
comment on table meal_entitlement is
    'One row is a copy of one child''s right to a category of free or subsidised meals, as Canteen has last published it.';
comment on table busy_time is 'One row is a span of time in which a teacher cannot meet parents, because of an absence or a lesson.';
