-- The version of a task's latest event. It is even while a period at home has set the task's lesson aside.
alter table homework_task add column told_version bigint not null default 1;
