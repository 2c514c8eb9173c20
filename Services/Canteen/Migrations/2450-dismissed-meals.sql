alter table sale add column dismissed_attempt integer, add column dismissed_by uuid, add column dismissed_at timestamptz;
comment on column sale.dismissed_attempt is
    'The number of the declined attempt that the accountant decided not to charge. A later attempt is not dismissed by it.';
