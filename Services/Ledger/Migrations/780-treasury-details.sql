-- What a payment to a supplier at the Treasury names; empty for others.
alter table supply_party add column kbk text not null default '', add column oktmo text not null default '';
