-- Daily subsidies whose school's calendar has changed, until their last days have been compared with it.
create table subsidy_review (
    subsidy_id uuid primary key
);
