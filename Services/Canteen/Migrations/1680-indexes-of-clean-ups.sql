-- Each batch that blanks old documents and reasons finds its rows by an index, and blanked rows leave it.
create index compensated_day_to_blank on compensated_day (month) where document <> '' or reason not in ('', '—');
create index struck_day_to_blank on struck_day (day) where reason <> '—';
create index corrected_day_to_blank on corrected_day (month) where reason not in ('', '—');
