-- Whether the lesson had a work after which no homework is expected; null if an older version published or stored the lesson.
alter table lesson_record add column has_major_work boolean;
