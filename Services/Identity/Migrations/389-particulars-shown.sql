-- `changed_at` of the texts that were saved on a form which says that the keeper of the register sees the child's document.
alter table particulars add column shown_as_of timestamptz;
