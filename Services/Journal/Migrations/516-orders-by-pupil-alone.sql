-- No statement reads the orders of a school by year.
drop index pupil_order_of_year;
