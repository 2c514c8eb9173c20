-- Access's confirmations count only the passages whose direction is known.
alter table gate_day add column has_direction boolean not null default true;
