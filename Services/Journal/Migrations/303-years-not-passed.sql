-- The few years that were not passed, so that a school's debts are found without reading all its results. The values are `Debt.failing`.
create index result_not_passed on result (person_id, year) where part = 'year' and not ended and value in ('2', '1', 'н/а', 'незач');
