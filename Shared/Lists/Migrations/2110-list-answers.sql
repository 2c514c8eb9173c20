alter table brought_list add column answers jsonb;
comment on column brought_list.answers is
    'The answers to the questions of the preview, by the questions'' keys. It is null before the first.';
