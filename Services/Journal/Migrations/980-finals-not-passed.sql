-- The few final results that were not passed, as `result_not_passed` has those of a year.
create index result_final_not_passed on result (person_id, year)
    where part = 'final' and not ended and value in ('2', '1', 'н/а', 'незач');
