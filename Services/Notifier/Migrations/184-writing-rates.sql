-- What somebody has written lately is counted before he writes more.
create index message_of_writer on message (written_by, sent_at);
create index appeal_entry_of_writer on appeal_entry (written_by, said_at);
