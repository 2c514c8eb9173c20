-- One row: when a copy of Access last ran with its database, and the latest time during which none did.
create table uptime (
    is_only boolean primary key default true constraint uptime_has_one_row check (is_only),
    seen_at timestamptz not null,
    down_since timestamptz,
    back_at timestamptz
);
