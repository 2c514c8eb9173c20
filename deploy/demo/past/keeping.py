"""How the demo's teachers keep their gradebooks: most of them in order, and a few each behind in a way of his own."""

import dataclasses
import datetime
import functools

from school import LISTS, rows

from past.topics import Written

#: Has written nothing for a week.
SILENT = "S054"
#: Sets homework by word of mouth.
ORAL = "S047"
#: Left a week out, and makes up for a part of it when the demo is loaded.
SLOW = "S032"
#: Asks too few pupils.
SPARING = "S029"
#: They leave the marks of a period to its last day.
LAST_TO_MARK = {SILENT, SPARING, "S023"}
#: Gradebooks of the first four, by class and subject: it takes weeks to fall behind, so these always have their whole past.
TELLING = {("8А", "История"), ("9А", "Русский язык"), ("9Б", "Химия"), ("9В", "Химия"), ("8А", "Биология")}


@functools.cache
def teachers() -> dict[tuple[str, str], str]:
    """Staff numbers by class and subject; of a divided class, that of its last group."""
    return {(line["class"], line["subject"]): line["teacher"] for line in rows(LISTS / "timetable.csv")}


def teacher_of(school_class: str, subject: str) -> str:
    return teachers().get((school_class, subject), "")


def as_kept(one: Written, today: datetime.date) -> Written:
    """A lesson as its teacher has written it down. Nobody forgets a work."""
    teacher, age = teacher_of(one.lesson.school_class, one.lesson.subject), (today - one.lesson.day).days
    if one.work:
        return one
    if teacher == SILENT and age <= 8 or teacher == SLOW and 10 <= age <= 16:
        return dataclasses.replace(one, topic="", homework="")
    if teacher == ORAL and age <= 21 and one.lesson.day.day % 3 == 0:
        return dataclasses.replace(one, homework="")
    return one
