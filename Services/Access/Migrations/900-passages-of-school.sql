-- Analysed while it is empty, as after a restore, the table looked as cheap by this index as by the person's, and every
-- reading went through a school's whole day. With a condition, only statements that name a school can use it.
drop index passage_of_school;
create index passage_of_school on passage (school_id, day) where school_id is not null;
