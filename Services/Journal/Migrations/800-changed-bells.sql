-- The coming days with other bells, as they were last told; null when there are none.
alter table school_hours add column changed_bells jsonb;
