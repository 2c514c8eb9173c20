-- revision 1
-- Gives these pupils the next numbers under the letters of their surnames, in the order of their coming. Who has a number keeps it.
create or replace function enter_in_book(schools uuid[], people uuid[]) returns void language plpgsql as $$
begin
    -- Two transactions must not take the same next number.
    perform pg_advisory_xact_lock(hashtextextended(current_schema() || ' book ' || school, 0))
    from (
        select distinct t.school from unnest(schools, people) as t (school, person)
        where not exists (select from book_entry b where b.person_id = t.person and b.school_id = t.school) order by 1
    ) needing;
    -- The book is read before the first row goes in, and once a letter: read for each pupil, it would pass all who came before him.
    with newcomer as materialized (
        select t.school, t.person, p.search_name,
            upper(left(coalesce(substring(p.search_name collate "und-x-icu" from '[[:alpha:]]'), p.search_name), 1) collate "und-x-icu")
                collate "default" as letter,
            (select from_on from (
                select from_on from past_class c where c.person_id = t.person and c.school_id = t.school
                union all select since_on from pupil u where u.person_id = t.person and u.school_id = t.school and not u.ended
            ) stay order by from_on nulls first limit 1) as came_on
        from (select distinct * from unnest(schools, people) as t (school, person)) t join person p on p.id = t.person
        where not exists (select from book_entry b where b.person_id = t.person and b.school_id = t.school)
    ), page as materialized (
        select l.school, l.letter,
            coalesce((select max(b.number) from book_entry b where b.school_id = l.school and b.letter = l.letter), 0) as last,
            not exists (select from book_entry b where b.school_id = l.school and not b.is_provisional) as is_provisional
        from (select distinct school, letter from newcomer) l
    )
    insert into book_entry (school_id, letter, number, person_id, is_provisional)
    select n.school, n.letter,
        page.last + row_number() over (
            partition by n.school, n.letter order by n.came_on nulls first, n.search_name collate "und-x-icu", n.person),
        n.person, page.is_provisional
    from newcomer n join page using (school, letter);
end
$$;
