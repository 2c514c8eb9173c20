alter table statement_payment add column payer_inn text not null default '';
comment on column statement_payment.payer_inn is
    'The INN of the organisation that has sent a payment which had to wait. It is empty where a person has paid.';
comment on column register_decision.order_id is 'The order between holders, or the payment to a supplier, whose money the line is.';
