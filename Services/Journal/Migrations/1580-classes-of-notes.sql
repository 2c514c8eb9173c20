-- A part-day note goes by the hours of its stored class. Notes stored so far have the class in which they were sent, and mean the
-- lesson numbers of the class that the pupil has on their day. On the day of a move a note of the former class already means that class.
-- The version stays: the other services read the notes that they already have by lesson numbers.
update absence_note n set class_id = s.class_id
from directory_stay s
where (n.first_lesson is not null or n.last_lesson is not null)
    and s.person_id = n.person_id and s.school_id = n.school_id and s.class_id <> n.class_id
    and (s.from_on <= n.from_on) is not false and (n.from_on <= s.until_on) is not false
    and not exists (
        select from directory_begun_day b
        where b.person_id = n.person_id and b.day = n.from_on and b.class_id = n.class_id and b.day = s.from_on
            and extract(month from b.day - 1) <> 8);
