-- A class teacher reads that a parent's rights have ended, or that the entry is cancelled. The previous release skips both kinds.
alter table staff_notice add column parent_id uuid;
create index staff_notice_of_parent on staff_notice (parent_id) where parent_id is not null;

alter table staff_notice drop constraint staff_notice_kind_known;
alter table staff_notice add constraint staff_notice_kind_known
    check (kind in ('asked', 'comes', 'leaves', 'refused', 'withdrawn', 'arrived', 'stays', 'rightsEnded', 'rightsRestored'));
