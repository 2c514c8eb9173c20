-- Who was signed in on the telephone when the start arrived. Null where it was not recorded.
alter table roll_call_start add column begun_by uuid;
