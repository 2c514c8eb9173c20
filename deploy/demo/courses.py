"""Modular courses of the family's school: one with a free place, one that is full, with the elder child in its list (TS-06 to TS-09)."""

import datetime

from school import Demo

#: The title, what it is, about what, when, and how many it takes.
COURSES = [
    ("Робототехника", "supplementary", "Собираем и программируем роботов. Опыт не нужен.", "сб 12:00–13:30", 12),
    ("Шахматы для начинающих", "elective", "Правила, дебюты и школьный турнир в конце курса.", "сб 14:00–15:00", 1),
]


def offer(demo: Demo) -> str:
    """Everything by the pages that people use; repeated it changes nothing."""
    school = demo.ask(f"select school_id from journal.directory_pupil where roster_number = '{demo.facts['family'][0]}'")[0][0]
    number = next(person["number"] for person in demo.facts["signIns"] if person["who"] == "subjectTeacher")
    teacher = demo.ask(f"select id from journal.directory_person where roster_number = '{number}'")[0][0]
    deputy, pupil = demo.signed_in("deputyHead"), demo.signed_in("pupil")
    today = demo.today
    for title, kind, about, times, largest in COURSES:
        made = demo.send(deputy, f"/journal/schools/{school}/course-offers", {
            "title": title, "kind": kind, "about": about, "teacher": teacher, "times": times, "smallest": "1", "largest": str(largest),
            "first": str(today + datetime.timedelta(days=21)), "last": str(today + datetime.timedelta(days=140)),
            "opens": str(today - datetime.timedelta(days=1)), "opens-time": "09:00",
            "closes": str(today + datetime.timedelta(days=14)), "closes-time": "20:00", "once": "demo"})
        if largest == 1:
            # The pupil's page names the period as the school's does.
            course = made["address"].replace("course-offers", "courses")
            demo.send(pupil, course, {"period": made["parts"][0]["id"]})
    return f"modular courses: {len(COURSES)}"
