-- The stamps of a class change with every commit that changes what its marks come to, and those of a school with its rules of
-- assessment. What was counted from the marks holds as long as the stamps are the same (`stamp_marks.sql`).
create table marks_stamp (
    -- A class or a school.
    place_id uuid not null,
    stamp uuid not null default gen_random_uuid(),
    primary key (place_id, stamp)
);

-- The place among all schools, stored by the round that counts the sums. Null until that round has ranked a new row.
alter table term_standing add column better integer, add column among integer, add column has_other_schools boolean;

update term_standing set better = ranked.better, among = ranked.among, has_other_schools = ranked.has_other_schools
from (
    select person_id, week, rank() over (peers order by marks::float8 / weights desc) - 1 as better, count(*) over peers as among,
        min(school_id::text) over peers <> max(school_id::text) over peers as has_other_schools
    from term_standing window peers as (partition by grade, week)) ranked
where (ranked.person_id, ranked.week) = (term_standing.person_id, term_standing.week);

create index term_standing_of_school on term_standing (school_id, week);
