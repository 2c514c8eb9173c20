"""A chess club and an extracurricular course: the deputy head founds them, their teacher keeps their journals (JR-08, AF-2)."""

import datetime

from school import Demo, derived, school_days

TITLE = "Шахматы"
#: What was done, the latest last, with the marks of those who came; «н» for who did not.
LESSONS = [
    ("Дебют четырёх коней", ["5", "", "4", "н"]),
    ("Мат в два хода", ["", "5", "", "4"]),
    ("Турнир: первый тур", ["5", "4", "н", ""]),
]
COURSE = "Математика вокруг нас"
#: The sections of the course's plan. Each takes four meetings.
SECTIONS = ["Семейный бюджет", "Покупки и скидки", "План комнаты", "Расписания и маршруты", "Рецепты и пропорции", "Диаграммы"]
STEPS = ["разбираем пример", "решаем задачи", "работаем в командах", "защищаем проекты"]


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


def hold_course(demo: Demo) -> str:
    """A course for two classes with weekly hours and a plan, whose past meetings are recorded. Repeated it changes nothing."""
    number = next(person["number"] for person in demo.facts["signIns"] if person["who"] == "subjectTeacher")
    teacher, school = demo.ask(f"select id, school_id from journal.directory_person where roster_number = '{number}'")[0]
    classes = [line[0] for line in demo.ask(
        f"select id from journal.directory_class where school_id = '{school}' and grade = 5 and not ended order by letter limit 2")]
    members = [line[0] for one in classes for line in demo.ask(
        f"select id from journal.directory_pupil where class_id = '{one}' and not ended order by roster_number limit 7")]
    days = sorted(day for day in school_days(demo.today, 30) if day.weekday() == 3)
    start = days[0].isoformat()
    terms = demo.ask(f"select starts_on, ends_on from journal.term where school_id = '{school}'")
    days = [day for day in days if any(first <= day.isoformat() <= last for first, last in terms)]
    token = derived(school, "extracurricular course")
    course = f"/journal/groups/{derived(school, f'group of form {token}')}"
    deputy = demo.signed_in("deputyHead")
    founding = {"id": token, "kind": "course", "title": COURSE, "subject": COURSE, "class": classes}
    demo.send(deputy, f"/journal/schools/{school}/groups", founding)
    demo.send(deputy, f"{course}/teachers", {"teacher": teacher, "from": start})
    demo.send(deputy, f"{course}/pupils", {"pupil": members, "from": start})
    demo.send(deputy, f"{course}/hours", {"times": "чт 15:30–16:10", "from": start})
    opener = demo.signed_in("subjectTeacher")
    topics = [f"{section}: {step}" for section in SECTIONS for step in STEPS]
    for place, (day, topic) in enumerate(zip(days, topics, strict=False)):
        demo.send(opener, f"{course}/lessons/{day}/15", {"topic": topic, f"cell-{members[place * 3 % len(members)]}": "н"})
    if not demo.send(opener, f"{course}/plan").get("plan"):
        table = "\n".join(["№\tТема", *(f"{line}\t{topic}" for line, topic in enumerate(topics, 1))])
        preview = demo.send(opener, f"{course}/plan/new", {"text": table})
        demo.send(opener, preview["address"], {"plan": preview["plan"]})
    return f"the course «{COURSE}»: {len(members)} pupils, {len(days)} meetings"
