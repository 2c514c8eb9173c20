-- What a school has said about the posts of its staff lists that no role is known for.
create table post_role (
    school_id       uuid not null references school (id),
    post            text not null,                  -- folded words
    role            text not null,
    primary key (school_id, post)
);

-- Whether the school has chosen its rule for the second step; until then the list of its needs asks for that.
-- Schools that are there already are not asked.
alter table school add column has_chosen_second_step boolean not null default true;
alter table school alter column has_chosen_second_step set default false;
