-- Whether staff have let the child go by this note, which a parent who may not take him must not learn.
alter table absence_note add column is_let_go boolean not null default false;
