-- Each batch of the housekeeping finds its rows by an index. These tables grow with the number of pupils and guardians.
create index terminal_visit_by_age on terminal_visit (touched_at);
create index letter_token_by_age on letter_token (expires_at);
