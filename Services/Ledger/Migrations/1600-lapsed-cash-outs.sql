alter table cash_out add column has_lapsed boolean not null default false;
comment on column cash_out.has_lapsed is 'Whether the request was withdrawn because the rights of the person who asked had ended.';
