"""What each list of the API must hold, in SQL that shares nothing with the services."""

import datetime
import json

from api_copy import Row, school_year
from school import Demo


def derived(parent: str, name: str) -> str:
    """Returns SQL for the identifier that `school.derived` gives."""
    return f"""(
        select encode(set_byte(set_byte(word, 6, get_byte(word, 6) & 15 | 128), 8, get_byte(word, 8) & 63 | 128), 'hex')::uuid
        from substring(sha256(uuid_send({parent}) || convert_to({name}, 'UTF8')) for 16) word)"""


IS_ADULT: str = "exists (select from identity.person who where who.id = {} and who.kind <> 'pupil')"
VALUE: str = """coalesce('{"зач": "pass", "незач": "fail", "осв": "exempt", "н/а": "notAssessed", "обр": "exemplary", "уд": "satisfactory",
    "неуд": "unsatisfactory"}'::jsonb ->> e.value, e.value) as value"""
ENTRY: str = f"""e.id, e.person_id as pupil_id, l.id as lesson_id, l.class_id, l.day, l.number as lesson_number,
    {derived("l.school_id", "'subject ' || l.subject")} as subject_id"""
#: The entry `e` stands in a class's gradebook, or in that of a course which is the pupil's subject.
COUNTS: str = """l.school_id = :school and l.day between :first and :last and (
    l.class_id not in (select id from journal.study_group where kind in ('club', 'course', 'supplementary'))
    or exists (select from journal.own_subject o
        where (o.person_id, o.group_id) = (e.person_id, l.class_id) and l.day between o.from_on and o.until_on))"""
OF_TOWN: str = "school_id in (select id from identity.school where municipality_id = :town)"

#: By operation. The comparison leaves out the few fields that a statement does not select.
STATEMENTS: dict[str, str] = {
    "list_schools": "select id, name, time_zone, closed_on from identity.school where id = :school",
    "list_classes": "select id, grade, letter, ended as is_closed from identity.class where school_id = :school",
    "list_pupils": """
        with stay as (
            select person_id, class_id, from_on as "from", until_on as "to" from identity.past_class where school_id = :school
            union all
            select person_id, class_id, since_on, null from identity.pupil where school_id = :school and not ended and class_id is not null)
        select p.id, nullif(p.surname, '—') as surname, case when p.surname <> '—' then p.given_name end as given_name, p.patronymic,
            (array_agg(class_id) filter (where "to" is null))[1] as class_id,
            coalesce(jsonb_agg(to_jsonb(stay) - 'person_id' order by "to") filter (where class_id is not null), '[]') as stays
        from identity.person p left join stay on stay.person_id = p.id
        where p.id in (
            select person_id from identity.book_entry where school_id = :school
            union select person_id from identity.pupil where school_id = :school)
        group by p.id""",
    "list_passages": f"""
        select id, person_id, not {IS_ADULT.format("person_id")} as is_pupil, day, direction, device_id, is_corrected,
            case when not is_time_unknown then occurred_at end as occurred_at
        from access.passage where school_id = :school and day between :first and :last""",
    "list_accounts": """
        select id, person_id, not is_staff as is_pupil, number, is_open, balance, held
        from ledger.meals_account where school_id = :school""",
    "list_movements": """
        select md5(l.id::text || a.id)::uuid as id, l.id as movement_id, a.id as account_id, a.person_id, not a.is_staff as is_pupil,
            l.position, (l.made_at at time zone :zone)::date as day, l.made_at as posted_at, l.kind, l.moved as amount, l.balance,
            l.purchase, l.method, case when l.purchase is distinct from 'service' then l.sale_id end as sale_id
        from ledger.account_line l join ledger.meals_account a on a.id = l.line_of
        where (l.made_at at time zone :zone)::date between :first and :last and :school = coalesce((
            select from_school_id from ledger.school_crossing c
            where c.account_id = a.id and c.kind = 'move' and c.made_at >= l.made_at order by c.number limit 1), a.school_id)""",
    "list_meals": f"""
        with refund as (
            select a.sale_id, r.* from canteen.known_refund r join canteen.attempt a using (charge_id)),
        sold as (
            select id, person_id, day, sold_at, meal, portions, items, amount_kopecks, budget_kopecks, subsidy_kopecks from canteen.sale
            where school_id = :school and state = 'completed' and undone_because is null
            union all
            select id, person_id, day, sold_at, meal, portions, items, amount_kopecks, 0, 0 from canteen.cash_sale
            where school_id = :school and undone_at is null)
        select s.id, s.person_id, s.person_id is not null and not {IS_ADULT.format("s.person_id")} as is_pupil, s.day,
            s.sold_at as recorded_at, rest.kinds,
            jsonb_build_object('family', rest.cost - paid.budget - paid.subsidy, 'budget', paid.budget, 'subsidy', paid.subsidy) as payment
        from sold s, lateral (
            select sum(cost) as cost,
                array_agg(meal order by array_position('{{breakfast,secondBreakfast,lunch,snack,dinner,secondDinner}}', meal)) as kinds
            from (
                select p ->> 'meal' as meal, sum((p ->> 'price')::bigint * (p ->> 'quantity')::bigint - coalesce((
                    select sum((line ->> 'amount')::bigint) from refund, jsonb_array_elements(lines) line
                    where sale_id = s.id and (line ->> 'line')::int = place - 1), 0)) as cost
                from jsonb_array_elements(s.portions) with ordinality as sold (p, place) group by 1) meal
            where cost > 0) rest,
        lateral (
            select sum(budget) as budget, sum(subsidy) as subsidy from (
                select s.budget_kopecks, s.subsidy_kopecks
                union all select -budget_kopecks, -subsidy_kopecks from refund where sale_id = s.id
                union all select budget_kopecks, subsidy_kopecks from canteen.known_correction where sale_id = s.id
            ) part (budget, subsidy)) paid
        where s.day between :first and :last and s.meal <> 'buffet' and rest.cost > 0
            and s.amount_kopecks > coalesce((select sum(amount_kopecks) from refund where sale_id = s.id), 0)""",
    "list_absences": f"""
        select {ENTRY}, replace(e.state, 'excused', 'absent') as kind, case when e.state = 'late' then e.late_minutes end as late_minutes
        from journal.attendance e join journal.lesson l on l.id = e.lesson_id
        where e.state <> 'present' and {COUNTS} and not exists (
            select from journal.own_subject o where (o.person_id, o.subject) = (e.person_id, l.subject)
                and l.day between o.from_on and o.until_on and o.group_id is distinct from coalesce(l.group_id, l.class_id))""",
    "list_marks": f"""
        select {ENTRY}, {VALUE}, coalesce(w.tenths, l.tenths, 10 * l.weight) as weight_tenths, e.place as work, e.part, e.attempt
        from journal.mark e join journal.lesson l on l.id = e.lesson_id left join journal.further_work w using (lesson_id, place)
        where not e.ended and {COUNTS}""",
    "list_term_marks": f"""
        select id, person_id as pupil_id, year, grade, regexp_replace(part, '^[0-9]$', 'term') as kind,
            substring(part from '^[0-9]$')::int as term, {derived("school_id", "'subject ' || subject")} as subject_id, {VALUE}
        from journal.result e where school_id = :school and not ended and year between :earliest_year and :latest_year""",
    "list_town_attendance": f"""
        select {derived("school_id", "day::text")} as id, school_id, day, pupils = 0 as is_day_off, expected, classes_at_home, counted_at,
            known.*
        from journal.school_attendance left join lateral (
            select recorded, present, case when pupils > 0 then least(ill, case when ill < 5 then 1 end) end as ill_at_least,
                case when pupils > 0 then greatest(ill, case when ill > 0 then 4 end) end as ill_at_most, nullif(pupils, 0) as ill_among
            where recorded > 0 or expected = 0) known on true
        where {OF_TOWN} and day between :first and :last and pupils is not null""",
    "list_town_portions": f"""
        select {derived("school_id", "day::text")} as id, school_id, day, state, counted_at, case when state <> 'noMenu' then (
            select coalesce(sum((meal ->> 'portions')::int), 0) from jsonb_array_elements(meals) meal) end as portions
        from (
            select school_id, day, meals, counted_at,
                case when state = 'counted' and not has_menu then 'noMenu' else state end as state
            from canteen.portion_day p,
                lateral (select exists (select from canteen.menu m where (m.school_id, m.day) = (p.school_id, p.day)) as has_menu) menu
            where {OF_TOWN} and day between :first and :last and not (state = 'noMenu' and has_menu)
                and counted_at >= least(now(), (day + 1)::timestamp at time zone :zone) - interval '3 hours') counted""",
    "list_town_free_meals": f"""
        select {derived("school_id", "to_char(month, 'YYYY-MM ') || day")} as id, school_id, month, day,
            count(distinct account_id) as children, sum(amount) as amount
        from (
            select school_id, month, day, account_id, sum(amount) as amount from ledger.budget_part
            where {OF_TOWN} and month between date_trunc('month', :first::date) and :last
            group by school_id, month, day, account_id, category_id, paying_budget having sum(amount) <> 0) fed
        group by school_id, month, day""",
    "list_town_turnstiles": f"""
        select {derived("s.id", ":last::text")} as id, s.id as school_id, :last::date as day, (
            select count(*) from access.device d
            where d.school_id = s.id and not d.ended and d.name <> 'desk-' || d.id
                and (d.last_seen_at is not null or exists (select from access.device_message where device_id = d.id))) as turnstiles
        from identity.school s where municipality_id = :town and exists (select from identity.class where school_id = s.id)""",
}


def stored(demo: Demo, operation: str, places: dict[str, str], first: datetime.date, last: datetime.date) -> dict[str, Row]:
    """Returns a list's rows by their identifiers. Moments have milliseconds and the school's offset."""
    values = {
        "school": places["school"], "town": places["municipality"], "zone": demo.facts["zone"], "first": first, "last": last,
        "earliest_year": school_year(first), "latest_year": school_year(last)}
    statement = STATEMENTS[operation]
    for name, value in values.items():
        statement = statement.replace(f":{name}", f"'{value}'")
    rows = [json.loads("|".join(line)) for line in demo.ask(f"select to_jsonb(listed) from ({statement}) listed")]
    for row in rows:
        for name in [name for name in row if name.endswith("_at") and row[name]]:
            moment = datetime.datetime.fromisoformat(row[name]).astimezone(demo.zone)
            row[name] = moment.replace(microsecond=moment.microsecond // 1000 * 1000).isoformat()
    return {row["id"]: row for row in rows}
