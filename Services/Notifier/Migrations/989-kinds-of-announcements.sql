-- An announcement may ask something: «trip», «poll» or «evening», with a row in the table of that name.
-- An older Notifier shows such a row as a plain announcement, so its title and body make sense alone.
alter table announcement add column kind text not null default 'plain';
