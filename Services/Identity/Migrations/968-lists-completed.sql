-- What was typed into the preview of a list of pupils, by its rows: birth dates and sexes that the file lacks.
create table list_completion (
    list_id uuid primary key references brought_list (id) on delete cascade,
    cells jsonb not null
);

-- The home address from a list of newcomers. It goes into the alphabetical book when the child comes.
alter table year_change_newcomer add column address text;
