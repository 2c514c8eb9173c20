-- A parent whom the school has named on a page and no list has named yet. A complete list that lacks him does not end it.
alter table guardianship add column by_hand boolean not null default false;
