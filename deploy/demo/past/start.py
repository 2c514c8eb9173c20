"""Since when the school keeps which gradebooks in Zvonok."""

import datetime
from collections import Counter
from dataclasses import dataclass

from curriculum import SUBJECT_TEACHER
from school import LISTS, first_family, rows

from past import keeping
from past.days import Lesson, Year

#: The school has moved in so many school days ago. In a third one, teachers would owe every pupil his fewest marks.
RECENT = 2
WEEKDAYS = ["mon", "tue", "wed", "thu", "fri"]


@dataclass(frozen=True)
class Start:
    """The gradebooks that are kept here since the year began, by class and subject, and the first day of all others."""

    early: frozenset[tuple[str, str]]
    day: datetime.date

    def is_early(self, lesson: Lesson) -> bool:
        return (lesson.school_class, lesson.subject) in self.early

    def has(self, lesson: Lesson) -> bool:
        return self.is_early(lesson) or lesson.day >= self.day


def family_classes() -> set[str]:
    siblings = first_family(rows(LISTS / "guardians.csv"))
    return {line["class"] for line in rows(LISTS / "pupils.csv") if line["pupil_number"] in siblings}


def whole(year: Year) -> Start:
    """Everybody has been here since 1 September."""
    return Start(frozenset((line["class"], line["subject"]) for line in rows(LISTS / "timetable.csv")), year.terms[0][0])


def recent(year: Year, today: datetime.date) -> Start:
    """The family's classes and a few teachers have tried Zvonok since 1 September; the others have just followed, within this term."""
    term = max(first for first, _ in year.terms if first <= today)
    days = [day for day in year.days if term <= day < today][-RECENT:]
    timetable, family = rows(LISTS / "timetable.csv"), family_classes()
    early = {(line["class"], line["subject"]) for line in timetable if line["class"] in family or line["teacher"] == SUBJECT_TEACHER}
    # With a double lesson a gradebook has had enough of them to owe marks, so it needs its past too.
    hours = {(line["class"], line["subject"], day, line["number"])
             for line in timetable for day in days if line["day"] == WEEKDAYS[day.weekday()]}
    early |= {book for book, held in Counter(hour[:2] for hour in hours).items() if held > RECENT}
    return Start(frozenset(early | keeping.TELLING), days[0] if days else today)
