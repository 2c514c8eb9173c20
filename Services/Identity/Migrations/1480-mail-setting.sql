-- Notifier's latest report of whether it sends e-mail. The table has one row at most.
create table mail_setting (
    is_only boolean primary key default true check (is_only),
    sends_mail boolean not null,
    reported_at timestamptz not null
);
