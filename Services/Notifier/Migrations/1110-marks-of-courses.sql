-- Finds the marks of a course, which are renamed when a pupil's curriculum changes.
create index notice_of_course on notice (lower(facts #>> '{course,groupID}'), day) where facts ->> 'course' is not null;
