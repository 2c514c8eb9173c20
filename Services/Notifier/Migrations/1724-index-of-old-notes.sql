-- Each batch that deletes old absence notes finds its rows by this index.
create index absence_note_by_age on absence_note (until_on);
