alter table own_list_card add column shown_until timestamptz;
comment on column own_list_card.shown_until is 'Until when the page of tasks shows a ticked task as done; null if it is not ticked.';
