-- Set where staff have let the pupil go: the time from which he may leave. The note names his lessons from then on.
alter table absence_note add column leaves_at time;
