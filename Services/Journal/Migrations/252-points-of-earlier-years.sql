-- The points that a section gave before they were changed, oldest first: `[{"lastYear": 2025, "rounds": […]}]`.
alter table achievement_section add column earlier jsonb not null default '[]';
