-- Each batch of the hourly clean-up finds its rows by an index. These tables get rows of every school on every day.
create index noted_presence_by_age on noted_presence (day);
create index presence_report_by_age on presence_report (day);
create index noted_attendance_by_age on noted_attendance (day);
create index noted_absence_by_age on noted_absence (until_on);
create index leave_permission_by_age on leave_permission (day);
