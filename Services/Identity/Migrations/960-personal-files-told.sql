-- The version with which an entry's number was published; null while it waits for that.
alter table book_entry add column told_version bigint;
create sequence personal_file_version;

create index book_entry_untold on book_entry (school_id) where told_version is null and person_id is not null;
-- The order in which the numbers are republished.
create index book_entry_by_file on book_entry ((md5(school_id::text || person_id::text)::uuid))
    where told_version is not null;
