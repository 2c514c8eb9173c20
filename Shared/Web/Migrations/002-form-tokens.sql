-- What programs have made by a form, under the token that they sent with it: they may name it by that token in a path.
create table web_form_token (
    token uuid not null,
    -- Of the paths that name such a thing: `lesson`.
    parameter text not null,
    made_id uuid not null,
    number bigint generated always as identity,
    primary key (token, parameter, made_id)
);
