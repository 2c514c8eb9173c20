-- «stays»: a transfer of which the staff had been told the first day is called off.
alter table staff_notice drop constraint staff_notice_kind_known;
alter table staff_notice add constraint staff_notice_kind_known
    check (kind in ('asked', 'comes', 'leaves', 'refused', 'withdrawn', 'arrived', 'stays'));
