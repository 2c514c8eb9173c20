create table caterer_day (
    caterer_id uuid not null,
    day date not null,
    meals jsonb not null,
    primary key (caterer_id, day)
);
comment on table caterer_day is 'One row is a day whose dishes a caterer has changed. He publishes these meals instead of those of his cycle.';
