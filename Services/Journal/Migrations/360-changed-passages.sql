-- A passage may be corrected or taken back. One that is taken back stays as a row, so that an older event does not bring it back.
alter table gate_passage add column version bigint not null default 0, add column ended boolean not null default false;
