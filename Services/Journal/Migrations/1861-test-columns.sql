-- The columns of a lost test, which a preparation leaves behind when it moves on and gets back when it returns.
alter table displaced_record add column test_columns jsonb;
