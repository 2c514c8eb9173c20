-- Orders about pupils (MV-3) and the alphabetical book (MV-1).

-- The paper. One number and date is one order, also when its lines are of several kinds.
create table pupil_order (
    id uuid primary key,
    school_id uuid not null references school (id),
    number text not null,
    signed_on date not null,
    made_by uuid references person (id),
    made_at timestamptz not null,
    -- When its last line was cancelled; its number is free again.
    cancelled_at timestamptz,
    constraint pupil_order_has_number check (number <> '')
);
create index pupil_order_by_school on pupil_order (school_id, signed_on);

-- One movement of one pupil.
create table order_line (
    id uuid primary key,
    school_id uuid not null references school (id),
    person_id uuid not null references person (id),
    kind text not null,
    -- His first day in the new class, or away.
    effective_on date not null,
    -- Null while the line waits for its order's number.
    order_id uuid references pupil_order (id),
    from_class_id uuid references class (id),
    to_class_id uuid references class (id),
    reason text,
    elsewhere text,
    -- The school year that a promotion, repeating or graduation concludes.
    year integer,
    council_number text,
    council_on date,
    is_conditional boolean not null default false,
    -- Half of a move between two schools, which neither can take back alone.
    is_transfer boolean not null default false,
    -- The change of year that carries it out and cancels it.
    change_id uuid,
    -- «lapsed»: on its day the pupil or the class was not there any more.
    state text not null,
    -- Puts the movements of one day in order.
    done_at timestamptz,
    version bigint not null default 1,
    constraint order_line_kind_known check (kind in ('enrolment', 'leaving', 'otherClass', 'promotion', 'repeating', 'graduation')),
    constraint order_line_state_known check (state in ('ahead', 'done', 'cancelled', 'lapsed')),
    constraint order_line_council_whole check ((council_number is null) = (council_on is null))
);
create index order_line_by_person on order_line (person_id);
create index order_line_by_school on order_line (school_id, effective_on);
create index order_line_by_order on order_line (order_id);
create index order_line_by_change on order_line (change_id) where change_id is not null;
create index order_line_waiting on order_line (school_id) where order_id is null and state in ('ahead', 'done');
create index order_line_ahead on order_line (to_class_id) where state = 'ahead';

-- A number of the alphabetical book. A row is never deleted, so its number is never given again.
create table book_entry (
    school_id uuid not null references school (id),
    letter text not null,
    number integer not null,
    -- Null for a number of the paper book whose pupil is not known here.
    person_id uuid references person (id),
    address text,
    -- Given here before the school brought a number of its paper book: it makes way for an old number.
    is_provisional boolean not null default false,
    primary key (school_id, letter, number),
    constraint book_entry_once unique (person_id, school_id),
    constraint book_entry_counts_from_one check (number > 0)
);

-- Gives these pupils the next numbers under the letters of their surnames, in the order of their coming. Who has a number keeps it.
create function enter_in_book(schools uuid[], people uuid[]) returns void language plpgsql as $$
begin
    -- Two transactions must not take the same next number.
    perform pg_advisory_xact_lock(hashtextextended(current_schema() || ' book ' || school, 0))
    from (
        select distinct t.school from unnest(schools, people) as t (school, person)
        where not exists (select from book_entry b where b.person_id = t.person and b.school_id = t.school) order by 1
    ) needing;
    insert into book_entry (school_id, letter, number, person_id, is_provisional)
    select n.school, n.letter,
        coalesce((select max(b.number) from book_entry b where b.school_id = n.school and b.letter = n.letter), 0)
            + row_number() over (partition by n.school, n.letter order by n.came_on nulls first, n.search_name collate "und-x-icu", n.person),
        n.person, not exists (select from book_entry b where b.school_id = n.school and not b.is_provisional)
    from (
        select t.school, t.person, p.search_name,
            upper(left(coalesce(substring(p.search_name collate "und-x-icu" from '[[:alpha:]]'), p.search_name), 1) collate "und-x-icu")
                collate "default" as letter,
            (select from_on from (
                select from_on from past_class c where c.person_id = t.person and c.school_id = t.school
                union all select since_on from pupil u where u.person_id = t.person and u.school_id = t.school and not u.ended
            ) stay order by from_on nulls first limit 1) as came_on
        from (select distinct * from unnest(schools, people) as t (school, person)) t join person p on p.id = t.person
        where not exists (select from book_entry b where b.person_id = t.person and b.school_id = t.school)
    ) n;
end
$$;

-- Everybody who learns or has learned at a school, but for those who were erased.
select enter_in_book(array_agg(school_id), array_agg(person_id))
from (select school_id, person_id from pupil union select school_id, person_id from past_class) known
where person_id in (select id from person where surname <> '—');

-- The movements of the running school year wait for their numbers; earlier ones stand in the book without an order.
with stay as (
    select person_id, school_id, class_id, from_on, until_on from past_class
    union all select person_id, school_id, class_id, since_on, null from pupil where not ended and class_id is not null
), movement as (
    select s.school_id, s.person_id, case when b.school_id = s.school_id then 'otherClass' else 'enrolment' end as kind, s.from_on as day,
        case when b.school_id = s.school_id then b.class_id end as from_class, s.class_id as to_class,
        nullif(b.school_id, s.school_id) as other_school
    from stay s left join stay b on b.person_id = s.person_id and b.until_on = s.from_on - 1
    where s.from_on is not null
    union all
    select s.school_id, s.person_id, 'leaving', s.until_on + 1, s.class_id, null, a.school_id
    from stay s left join stay a on a.person_id = s.person_id and a.from_on = s.until_on + 1
    where s.until_on is not null and a.school_id is distinct from s.school_id
)
insert into order_line (id, school_id, person_id, kind, effective_on, from_class_id, to_class_id, reason, elsewhere, is_transfer, state, done_at)
select gen_random_uuid(), m.school_id, m.person_id, m.kind, m.day, m.from_class, m.to_class,
    case when m.kind = 'leaving' and o.id is not null then 'familysWish' end, o.name, o.id is not null, 'done',
    now() - case when m.kind = 'leaving' then interval '1 second' else interval '0' end
from movement m join person p on p.id = m.person_id left join school o on o.id = m.other_school
where p.surname <> '—' and m.day >= make_date(extract(year from current_date - interval '6 months')::integer, 7, 1);
