alter table booked_month add column decided_days jsonb not null default '[]';
comment on column booked_month.decided_days is
    'The children''s days of an open month for which the accountant has decided who pays, as Ledger has published them.';
