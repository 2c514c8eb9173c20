-- The faults of Kannel's link and of SMS.RU's daily limits.
comment on column sms_fault.kind is
    '''account'', ''limit'' (of a number), ''link'' (Kannel only queues), ''lost'' (no usable answer) or ''unlisted'' (an unknown code).';
