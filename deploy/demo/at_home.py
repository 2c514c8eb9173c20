"""A pupil who is taught at home: the deputy head enters the order and his curriculum, and his last lessons are recorded (HM-7)."""

import datetime

from curriculum import AT_HOME, AT_HOME_SUBJECTS
from opening import first_of_september, school_day_from, terms
from past.keeping import teacher_of
from school import Demo

WEEKDAYS = ["пн", "вт", "ср", "чт", "пт"]
#: Topic, homework and mark of each subject's lessons, the earliest first.
LESSONS = {
    "Русский язык": [
        ("Разносклоняемые существительные", "Упр. 256", "4"), ("Несклоняемые существительные", "Упр. 268", "5"),
        ("Существительные общего рода", "Упр. 279", ""), ("«Не» с существительными", "Упр. 288, выучить правило", "4")],
    "Биология": [
        ("Строение семени", "§ 9, прорастить фасоль", "5"), ("Виды корней", "§ 10, рисунок", ""),
        ("Побег и почки", "§ 11, вопросы 1–3", "5"), ("Строение листа", "§ 12", "4")],
}


def teach(demo: Demo) -> str:
    """Everything by the pages that people use, once. His other subjects stay with the class."""
    if demo.facts.get("taughtAtHome"):
        return "the pupil at home: as before"
    child, school, name = demo.ask(
        "select p.id, p.school_id, c.grade || c.letter from journal.directory_pupil p join journal.directory_class c on c.id = p.class_id"
        f" where p.roster_number = '{AT_HOME}'")[0]
    deputy, september = demo.signed_in("deputyHead"), first_of_september(demo.today)
    demo.send(deputy, f"/journal/schools/{school}/home-periods", {
        "kind": "taughtAtHome", "pupil": child, "first": september, "last": terms(demo.today)[-1][2],
        "order": f"№ 87 от 31.08.{september.year}", "sure": "1"})
    # Earlier terms are closed, so his lessons begin within the last term that has begun.
    starts, ends = map(datetime.date.fromisoformat, max(term[1:] for term in terms(demo.today) if term[1] <= str(demo.today)))
    last = min(demo.today - datetime.timedelta(days=1), ends)
    first = max(starts, last - datetime.timedelta(days=13))
    days = [first + datetime.timedelta(days=count) for count in range((last - first).days + 1)]
    for subject, weekdays in AT_HOME_SUBJECTS.items():
        teacher = demo.ask(f"select id from journal.directory_person where roster_number = '{teacher_of(name, subject)}'")[0][0]
        demo.send(deputy, f"/journal/schools/{school}/curricula/{child}/subject", {
            "subject": subject, "way": "individually", "teacher": teacher, "from": first, "anyway": "yes",
            "times": ", ".join(f"{WEEKDAYS[weekday]} 16:30–17:10" for weekday in weekdays)})
        group = demo.ask(f"select group_id from journal.own_subject where person_id = '{child}' and subject = '{subject}'")[0][0]
        held = [day for day in days if day.weekday() in weekdays and school_day_from(day) == day]
        for day, (topic, homework, mark) in zip(held, LESSONS[subject], strict=False):
            demo.send(deputy, f"/journal/groups/{group}/lessons/{day}/15", {"topic": topic, "homework": homework, f"cell-{child}": mark})
    demo.save(taughtAtHome=child)
    return f"a pupil of {name} is taught at home, with {len(AT_HOME_SUBJECTS)} individual subjects"
