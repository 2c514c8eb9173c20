alter table told_month add column decided_digest text;
comment on column told_month.decided_digest is
    'A digest of the decided days that were last published with the month; null if there were none.';
