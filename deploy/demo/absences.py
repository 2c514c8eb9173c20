"""Who is not at school today: a mother writes a note, which waits for the class teacher; others have told theirs by telephone."""

import datetime
from urllib.request import OpenerDirector

from school import Demo
from sign_ins import signed_in_once

#: How many are ill in other classes than the family's; one of them has the flu going round.
ILL_IN = {"2Б": 3, "4Б": 8, "6В": 2, "7Г": 3, "9В": 2, "10А": 1}


def sent_home(demo: Demo) -> set[str]:
    """The roster numbers of the pupils whose class a period such as a quarantine keeps at home today."""
    return {number for (number,) in demo.ask(
        "select p.roster_number from journal.home_period h"
        " join journal.directory_class c on c.school_id = h.school_id and (c.id = any(h.class_ids) or c.grade = any(h.grades)"
        "   or h.class_ids = '{}' and h.grades = '{}' and h.pupil_id is null)"
        " join journal.directory_pupil p on p.class_id = c.id"
        f" where h.kind <> 'mayStayHome' and not h.is_withdrawn and '{demo.today}' between h.first_on and h.last_on"
        " and h.shift is null and p.roster_number is not null")}


def release(demo: Demo, teacher: OpenerDirector, klass: str, pupil: str) -> list[tuple[OpenerDirector, str, dict[str, str]]]:
    """Somebody who was ill for long takes no part in physical education for two weeks, and then another two."""
    known = demo.ask(f"select from journal.lesson_release where person_id = '{pupil}' and until_on >= '{demo.today}'")
    taught = demo.ask(
        f"select from journal.timetable_line where group_id = '{klass}' and subject = 'Физкультура'"
        f" and (until_on is null or until_on >= '{demo.today}') limit 1")
    if known or not taught:
        return []
    until = demo.today + datetime.timedelta(days=14)
    form = {"pupil": pupil, "subject": "Физкультура", "from": str(demo.today), "until": str(until)}
    return [(teacher, f"/journal/classes/{klass}/releases", form)]


def illnesses(demo: Demo, name: str) -> list[tuple[OpenerDirector, str, dict[str, str]]]:
    """What the class teacher of another class writes down."""
    leading = demo.ask(
        "select p.roster_number from journal.directory_role r join journal.directory_person p on p.id = r.person_id"
        f" join journal.directory_class c on c.id = r.class_id where r.role = 'classTeacher' and c.grade || c.letter = '{name}'"
        " and p.roster_number like 'S%' order by 1")
    # A change of year may leave a class empty, or bring the family's class here, whose teacher must keep her password.
    if not leading or leading[0][0] in {person["number"] for person in demo.facts["signIns"]}:
        return []
    teacher = signed_in_once(demo, leading[0][0])
    pupils = demo.ask(
        "select u.id, u.class_id from journal.directory_pupil u join journal.directory_class c on c.id = u.class_id"
        f" where c.grade || c.letter = '{name}' and u.roster_number like 'P%' and not u.ended order by u.roster_number desc")
    days = {"from": str(demo.today), "until": str(demo.today + datetime.timedelta(days=3))}
    return [(teacher, f"/journal/classes/{klass}/reasons", {"pupil": pupil, "reason": "illness", **days})
            for pupil, klass in pupils[:ILL_IN[name]]]


def tell(demo: Demo) -> str:
    """Everything by the pages that people use; repeated on the same day it changes nothing."""
    child, klass = demo.ask(f"select id, class_id from journal.directory_pupil where roster_number = '{demo.facts['family'][0]}'")[0]
    mother, teacher = demo.signed_in("guardian"), demo.signed_in("class-teacher")
    today = demo.today
    note = {"reason": "doctor", "from": str(today), "first": "4", "words": "К стоматологу, заберёт бабушка"}
    # Journal refuses a note for a day without lessons.
    calls = [] if demo.facts["family"][0] in sent_home(demo) else [(mother, f"/journal/children/{child}/absence", note)]
    # From the end of the register: whoever tries the gradebook begins at its top, and there «н» stays «н» on every day.
    others = demo.ask(
        "select u.id from journal.directory_pupil u join journal.directory_person p on p.id = u.id"
        f" where u.class_id = '{klass}' and not u.ended and u.id <> '{child}' order by p.surname desc, u.roster_number limit 9")
    for (pupil,), days in zip(others[today.day % 4::4], (1, 3), strict=False):
        until = today + datetime.timedelta(days=days)
        calls.append((teacher, f"/journal/classes/{klass}/reasons",
                      {"pupil": pupil, "reason": "illness", "from": str(today), "until": str(until)}))
    calls += release(demo, teacher, klass, others[-1][0])
    calls += [call for name in ILL_IN for call in illnesses(demo, name)]
    for opener, path, form in calls:
        demo.send(opener, path, form)
    return f"absent today: {len(calls)}"
