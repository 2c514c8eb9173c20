-- Both repeat their keys many times, so they stay small and shallow however many years they hold.
-- Whether a lesson has a mark: the search for missing results asks it of each lesson.
create index mark_of_lesson on mark (lesson_id) where not ended;
-- The grade in which a pupil was in each earlier year.
create index result_grade_of_person on result (person_id, year, grade) where not ended;
