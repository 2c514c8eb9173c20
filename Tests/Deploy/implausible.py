"""What a head teacher would not believe in a running demo. Only what was there when its first day had been played is looked at."""

import datetime
import re

from curriculum import LATE_GRADE
from opening import first_grade_holidays, terms
from past import keeping
from school import Demo

#: So many marks a teacher who keeps order may owe, to pupils who were ill when he asked.
OWED_TO_THE_ILL = 10

#: Each finds nothing in a believable school. `{played}` is the end of the first played day, `{zone}` the school's.
QUESTIONS = {
    "a lesson is written before it has begun": """
        select l.day, l.number, l.subject from journal.lesson l join journal.class_day d using (class_id, day)
        cross join jsonb_array_elements(d.lessons) slot
        where l.recorded_at <= '{played}' and l.topic is not null and (slot ->> 'number')::integer = l.number
            and (l.day + (slot ->> 'startsAt')::time) at time zone '{zone}' > l.recorded_at""",
    "a meal is eaten out of its hours": """
        select meal, sold_at from canteen.sale s
        left join canteen.directory_pupil p on p.id = s.person_id left join canteen.directory_class c on c.id = p.class_id
        cross join lateral (
            select (sold_at at time zone '{zone}')::time - case when c.grade = {late} then interval '4:55' else '0' end as hour) in_shift
        where received_at <= '{played}' and (sold_at > received_at or meal = 'lunch' and hour not between '11:15' and '15:10'
            or meal = 'breakfast' and hour not between '08:00' and '11:20')""",
    "the second shift comes in the morning": """
        select a.occurred_at from access.passage a
        join access.directory_pupil p on p.id = a.person_id join access.directory_class c on c.id = p.class_id
        where c.grade = {late} and a.occurred_at <= '{played}' and (a.occurred_at at time zone '{zone}')::time < '12:30'""",
    "the first grade is at school in its holidays": """
        select day from (
            select class_id, day from journal.lesson
            union all select p.class_id, a.day from access.passage a join access.directory_pupil p on p.id = a.person_id
            union all select p.class_id, s.day from canteen.sale s join canteen.directory_pupil p on p.id = s.person_id
        ) seen join journal.directory_class c on c.id = seen.class_id where c.grade = 1 and day between '{first}' and '{last}'""",
    "the kitchen has called off the meals of the played day": """
        select from_on, until_on from canteen.meal_break
        where set_at <= '{played}' and (timestamptz '{played}' at time zone '{zone}')::date between from_on and until_on""",
    "somebody buys before he has come or after he has left": """
        select s.person_id from canteen.sale s where s.received_at <= '{played}'
            and s.day = (timestamptz '{played}' at time zone '{zone}')::date and 'entered' is distinct from (
            select direction from access.passage p where p.person_id = s.person_id and p.day = s.day and p.occurred_at < s.sold_at
            order by p.occurred_at desc limit 1)""",
    "somebody comes who is ill": """
        select n.person_id from journal.absence_note n join access.passage p on p.person_id = n.person_id
        where n.written_at <= '{played}' and p.occurred_at <= '{played}' and n.first_lesson is null
            and p.day between n.from_on and n.until_on""",
    # The first grade may have its holidays, and the second shift may still be at home.
    "most of the school has not come": """
        select count(distinct a.person_id) from access.passage a
        join access.directory_pupil p on p.id = a.person_id join access.directory_class c on c.id = p.class_id
        where a.day = (timestamptz '{played}' at time zone '{zone}')::date and c.grade not in (1, {late})
            and p.school_id = (select id from access.directory_school where code = 'demo')
        having count(distinct a.person_id) < 675""",
    "somebody fails more than four subjects in one period": """
        select person_id, part from journal.result where value = '2' and not ended and set_at <= '{played}'
        group by person_id, year, part having count(*) > 4""",
    "the subject teacher's classes have no marks": """
        select count(*) from journal.mark m join journal.lesson l on l.id = m.lesson_id
        join journal.directory_person p on p.id = l.recorded_by where p.roster_number = '{teacher}' having count(*) = 0""",
}


def found(demo: Demo) -> dict[str, list[list[str]]]:
    """The first rows of each question that finds something."""
    teacher = next(person["number"] for person in demo.facts["signIns"] if person["who"] == "subjectTeacher")
    first, *_, last = first_grade_holidays(demo.today)
    facts = {"played": demo.facts["firstPlayed"], "zone": demo.facts["zone"], "teacher": teacher, "late": LATE_GRADE, "first": first,
             "last": last}
    answers = {what: demo.ask(sql.format(**facts)) for what, sql in QUESTIONS.items()}
    answers["a teacher is behind who is not meant to be"] = behind(demo)
    return {what: rows[:3] for what, rows in answers.items() if rows}


def behind(demo: Demo) -> list[list[str]]:
    """What the deputy head's report holds against teachers beyond what `past/keeping.py` means."""
    numbers = dict(demo.ask("select id, roster_number from journal.directory_person"))
    [[school]] = demo.ask(f"select school_id from journal.directory_pupil where roster_number = '{demo.facts['family'][0]}'")
    late = demo.send(demo.signed_in("deputyHead"), f"/journal/schools/{school}/teachers").get("late") or {}
    end = max(last for _, first, last in terms(demo.today) if first <= str(demo.today))
    trying = {person["number"] for person in demo.facts["signIns"] if person["who"] in ("class-teacher", "subjectTeacher")}
    meant = {
        "topics": {keeping.SILENT, keeping.SLOW}, "homework": {keeping.SILENT, keeping.SLOW, keeping.ORAL}, "marks": {keeping.SPARING},
        # Until three days before a period's end, each teacher has a day of his own for its marks.
        "results": set(numbers.values()) if (datetime.date.fromisoformat(end) - demo.today).days > 3 else keeping.LAST_TO_MARK | trying}
    wrong = []
    for teacher in late.get("first", []) + late.get("rest", []):
        number = numbers[re.findall(r"teacher=([\w-]+)", teacher["address"])[0].lower()]
        for gap in teacher["gaps"]:
            [kind], count = [kind for kind in meant if kind in gap["address"]], int(re.sub(r"\D", "", gap["title"]))
            if number not in meant[kind] and (kind != "marks" or count > OWED_TO_THE_ILL):
                wrong.append([number, gap["title"]])
    return wrong
