-- A teacher receives no family during the meetings that she has booked as a parent.
create index evening_meeting_of_parent on evening_meeting (booked_by, starts_at);
