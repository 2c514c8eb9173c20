-- The version of each child's certificate that was heard last: an older one tells parents nothing.
create table certificate_heard (
    child_id uuid primary key,
    version bigint not null
);

-- For what waits on the home page: prolongations, and splits that need a parent's yes.
create index notice_of_contracts on notice (child_id, day) where kind = 'enrolment' and not ended;
