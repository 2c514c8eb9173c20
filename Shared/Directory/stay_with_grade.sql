-- revision 1
-- The stays for a service's own views and functions, which must not name Directory's tables.
create or replace view stay_with_grade as
select s.person_id, s.school_id, s.class_id, c.grade, s.from_on, s.until_on, s.phase = 'coming' as is_coming
from directory_stay s cross join lateral (select grade from directory_class where id = s.class_id offset 0) c;
