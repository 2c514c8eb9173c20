-- Set where staff have let the pupil go: the time from which he may leave.
alter table noted_absence add column leaves_at time;
-- Who has written the note, and whether as a member of staff. Null until Journal has published them.
alter table noted_absence add column written_by uuid;
alter table noted_absence add column is_by_staff boolean;
