alter table displaced_record add column spare_lessons integer;
alter table displaced_record drop constraint displaced_record_kind_known;
alter table displaced_record add constraint displaced_record_kind_known check (kind in ('preparation', 'due', 'test', 'spare'));

comment on column displaced_record.spare_lessons is
    'For the kind spare: how many fewer lessons come before a preparation than when it was written. Negative if there are more.';
