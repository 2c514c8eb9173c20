-- A digest withdraws an entry that an earlier digest carried, so it must know how the entry stood at that time.
alter table notice add column earlier_states jsonb;
comment on column notice.earlier_states is
    'The states before the present one, oldest first: when each began in seconds since 1970, whether it was ended, and a mark''s value. '
    'It is null for a notice that never changed, and for kinds other than marks, remarks, comments and purchases.';
