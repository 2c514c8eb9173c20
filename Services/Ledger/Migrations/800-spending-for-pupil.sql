-- Whether a parent lets the pupil see what he may still spend today.
alter table meals_account add column shows_pupil_left boolean not null default false;
