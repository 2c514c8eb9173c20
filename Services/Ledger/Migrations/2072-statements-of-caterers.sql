alter table statement_payment add column caterer_id uuid;
comment on column statement_payment.caterer_id is
    'The caterer whose accountant has kept the payment. Its school_id is then null until a school''s account gets the money.';
create index statement_payment_of_caterer on statement_payment (caterer_id) where caterer_id is not null and person_id is null;
comment on column register_line.school_id is
    'The school or caterer whose accountant settles the line. Older copies of the service write none; TendRegisters fills it in.';
