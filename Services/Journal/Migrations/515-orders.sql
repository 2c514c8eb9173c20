-- A pupil's line in an order, as Identity tells it. It explains a movement; where he is, Directory says.
create table pupil_order (
    id uuid primary key,
    version bigint not null,
    told_at timestamptz not null,
    school_id uuid not null,
    person_id uuid not null,
    kind text not null,
    -- His first day in the new class, or away.
    effective_on date not null,
    -- Both null while the line waits for its order.
    number text,
    signed_on date,
    from_class_id uuid,
    to_class_id uuid,
    reason text,
    elsewhere text,
    -- The school year that it concludes.
    year integer,
    council_number text,
    council_on date,
    is_conditional boolean not null,
    file_number text,
    -- Cancelled. The row stays, so that a late message cannot bring it back.
    ended boolean not null
);
create index pupil_order_of_person on pupil_order (person_id);
create index pupil_order_of_year on pupil_order (school_id, year) where year is not null;

-- Of these pupils a late order brings back neither reason nor destination.
create table erased_pupil (person_id uuid primary key);

-- «Справка об обучении» gets its number when it is first printed, and keeps it.
create table study_certificate (
    school_id uuid not null,
    person_id uuid not null,
    -- The school year in or after which he left.
    year integer not null,
    number integer not null,
    issued_on date not null,
    primary key (person_id, school_id, year),
    constraint study_certificate_number unique (school_id, number)
);

-- What the school says of a debt's term; where it says nothing, the journal does.
create table debt_term (
    result_id uuid primary key references result,
    person_id uuid not null,
    since_on date,
    ill_days integer constraint debt_term_ill_days check (ill_days >= 0)
);
create index debt_term_of_person on debt_term (person_id);
