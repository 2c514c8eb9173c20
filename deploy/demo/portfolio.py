"""What pupils have achieved beside their lessons: the class teacher has entered some, the demo mother has added two that wait for him."""

import datetime

from school import Demo, derived

#: Section, title, subject, days ago, round and result: entered by the class teacher, so confirmed.
CONFIRMED = [
    ("olympiad", "Всероссийская олимпиада по биологии", "Биология", 40, "2", "2"),
    ("contest", "Конкурс чтецов «Живая классика»", "Литература", 25, "1", "1"),
    ("sport", "Первенство города по плаванию", "Плавание", 60, "2", "у"),
]
#: Added by the mother: they wait.
WAITING = [
    ("research", "Чем дышит наша набережная", "Экология", 9, "1", "3"),
    ("outside", "Музыкальная школа № 4", "Фортепиано", 90, "", ""),
]


def gather(demo: Demo) -> str:
    """Everything by the pages that people use; repeated it changes nothing."""
    child, school, klass = demo.ask(
        f"select id, school_id, class_id from journal.directory_pupil where roster_number = '{demo.facts['family'][0]}'")[0]
    others = [line[0] for line in demo.ask(
        "select id from journal.directory_pupil"
        f" where class_id = '{klass}' and not ended and id <> '{child}' order by roster_number limit 9")]
    teacher, mother = demo.signed_in("class-teacher"), demo.signed_in("guardian")
    calls = [(teacher, child, line) for line in CONFIRMED] + [(mother, child, line) for line in WAITING]
    calls += [(teacher, one, CONFIRMED[place % len(CONFIRMED)]) for place, one in enumerate(others)]
    for opener, pupil, (section, title, subject, ago, number, result) in calls:
        form = {
            "once": f"demo {section}", "section": derived(school, f"achievement section {section}"), "title": title, "subject": subject,
            "day": str(demo.today - datetime.timedelta(days=ago)), "round": number, "result": result}
        demo.send(opener, f"/journal/children/{pupil}/new-achievement", form)
    return f"portfolios: {len(calls)} achievements, {len(WAITING)} of them wait for the class teacher"
