-- A mark that its author replaces or erases within ten minutes is a slip, which the family's history leaves out.
alter table mark add column entered_at timestamptz;
comment on column mark.entered_at is
    'When its author first entered the mark in an open period; his changes of the next ten minutes replace slips. It is null for an '
    'imported mark, and after any other change.';

alter table mark_change add column replaces_slip boolean not null default false;
comment on column mark_change.replaces_slip is
    'Whether the state before this one was a slip. A family sees neither that state nor `previous`, nor this row if it is a removal.';
