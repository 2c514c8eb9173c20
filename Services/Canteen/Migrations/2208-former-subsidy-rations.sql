create table former_subsidy_ration (
    school_id uuid not null,
    title text not null,
    until_on date not null,
    is_one_day boolean not null,
    ration text,
    primary key (school_id, title, until_on, is_one_day)
);
comment on table former_subsidy_ration is
    'One row is the ration of a category or subsidy until a day. The earliest row that covers a day holds, or else subsidy_ration.';
comment on column former_subsidy_ration.title is 'The title of the category or subsidy, as in subsidy_ration.';
comment on column former_subsidy_ration.until_on is 'The last day on which the row holds.';
comment on column former_subsidy_ration.is_one_day is
    'Whether the row holds on that day alone, whose orders were settled. Such a row goes first.';
comment on column former_subsidy_ration.ration is 'Null if no ration was chosen.';
