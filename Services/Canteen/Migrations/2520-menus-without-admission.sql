alter table withdrawn_menu add column caterer_id uuid, add column meals jsonb;
comment on column withdrawn_menu.caterer_id is
    'The caterer who had published the day and is not admitted on it; null if the kitchen withdrew it.';
comment on column withdrawn_menu.meals is
    'That caterer''s meals, which are published again if he is admitted again; null if the kitchen withdrew it.';
