"""A chess club of the second half of the day: the deputy head founds it, its teacher keeps its journal (JR-08)."""

import datetime

from school import Demo, derived, school_days

TITLE = "Шахматы"
#: What was done, the latest last, with the marks of those who came; «н» for who did not.
LESSONS = [
    ("Дебют четырёх коней", ["5", "", "4", "н"]),
    ("Мат в два хода", ["", "5", "", "4"]),
    ("Турнир: первый тур", ["5", "4", "н", ""]),
]


def found(demo: Demo) -> str:
    """Everything by the pages that people use; repeated it changes nothing."""
    child, school, klass = demo.ask(
        f"select id, school_id, class_id from journal.directory_pupil where roster_number = '{demo.facts['family'][0]}'")[0]
    number = next(person["number"] for person in demo.facts["signIns"] if person["who"] == "subjectTeacher")
    teacher = demo.ask(f"select id from journal.directory_person where roster_number = '{number}'")[0][0]
    others = [line[0] for line in demo.ask(
        "select id from journal.directory_pupil"
        f" where class_id = '{klass}' and not ended and id <> '{child}' order by roster_number limit 7")]
    # The terms' first days lie before any lesson of the club.
    days = [day for day in school_days(demo.today, 15) if day.weekday() == 2][:len(LESSONS)]
    start = min(days) - datetime.timedelta(days=7)
    token = derived(school, "chess club")
    club = derived(school, f"group of form {token}")
    deputy = demo.signed_in("deputyHead")
    demo.send(deputy, f"/journal/schools/{school}/groups", {"id": token, "kind": "club", "title": TITLE, "subject": TITLE})
    demo.send(deputy, f"/journal/groups/{club}/teachers", {"teacher": teacher, "from": start.isoformat()})
    members = [child, *others]
    demo.send(deputy, f"/journal/groups/{club}/pupils", [("from", start.isoformat()), *(("pupil", one) for one in members)])
    opener = demo.signed_in("subjectTeacher")
    for day, (topic, marks) in zip(sorted(days), LESSONS, strict=False):
        cells = {f"cell-{one}": marks[place % len(marks)] for place, one in enumerate(members)}
        demo.send(opener, f"/journal/groups/{club}/journal/{day}", cells | {"topic": topic})
    return f"the club «{TITLE}»: {len(members)} pupils, {len(days)} lessons"
