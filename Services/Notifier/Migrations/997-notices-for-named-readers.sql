-- A notice that only the adults named in its facts may read. The previous release skips it.
alter table notice drop constraint notice_audience_known;
alter table notice add constraint notice_audience_known
    check (audience in ('family', 'guardians', 'pupil', 'named')) not valid;
