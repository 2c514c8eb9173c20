create table former_class_ration (
    class_id uuid not null,
    until_on date not null,
    is_one_day boolean not null,
    ration text,
    shift text,
    primary key (class_id, until_on, is_one_day)
);
comment on table former_class_ration is
    'One row is what a class ate until a day. The earliest row that covers a day holds; without one, class_ration does.';
comment on column former_class_ration.until_on is 'The last day on which the row holds.';
comment on column former_class_ration.is_one_day is
    'Whether the row holds on that day alone, whose orders were settled. Such a row goes first.';
comment on column former_class_ration.ration is 'Null if no ration was chosen.';
comment on column former_class_ration.shift is 'The shift as the menu names it. Null if no ration was chosen.';

create table former_child_ration (
    person_id uuid not null,
    until_on date not null,
    is_one_day boolean not null,
    ration text,
    primary key (person_id, until_on, is_one_day)
);
comment on table former_child_ration is
    'One row is the own ration of a child until a day. The earliest row that covers a day holds; without one, child_ration does.';
comment on column former_child_ration.until_on is 'The last day on which the row holds.';
comment on column former_child_ration.is_one_day is
    'Whether the row holds on that day alone, whose orders were settled. Such a row goes first.';
comment on column former_child_ration.ration is 'Null if the child ate as the class did.';
