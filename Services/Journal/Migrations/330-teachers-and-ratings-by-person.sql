-- A person's file and his erasure start from him.
create index study_group_teacher_of_person on study_group_teacher (person_id);
create index absent_teacher_of_person on absent_teacher (person_id);
create index programme_rating_of_person on programme_rating (person_id);
