-- A parameter that the family did not touch has no score (SE-20).
alter table programme_rating
    alter column content drop not null,
    alter column teacher drop not null,
    alter column conditions drop not null,
    alter column results drop not null,
    add constraint programme_rating_has_score check (num_nonnulls(content, teacher, conditions, results) > 0);
