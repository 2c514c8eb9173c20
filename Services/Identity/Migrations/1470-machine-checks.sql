-- What zvonok-watch last found on each machine, for the metrics and the page of services.
create table machine_check (
    machine text not null,
    name text not null,
    is_ok boolean not null,
    -- A disk's free share, or the Unix time of a certificate's end or of the last off-site backup. Less is always worse.
    value double precision constraint machine_check_value check (value between 0 and 1e12),
    checked_at timestamptz not null,
    primary key (machine, name)
);
