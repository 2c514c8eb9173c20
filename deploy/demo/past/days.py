"""The days and lessons of the school year."""

import datetime
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field

import curriculum


def is_marked(grade: int, subject: str) -> bool:
    """The first grade gets no marks, and nobody does for religious cultures and ethics."""
    return grade > 1 and subject != "ОРКСЭ"


@dataclass(frozen=True)
class Lesson:
    """A lesson of a class as it was held."""

    school_class: str
    day: datetime.date
    number: int
    subject: str

    @property
    def grade(self) -> int:
        return int(self.school_class.rstrip("АБВГДЕЖЗ"))

    @property
    def is_marked(self) -> bool:
        return is_marked(self.grade, self.subject)


@dataclass
class Year:
    """The terms and holidays of a school year and the week that every class has in it."""

    terms: list[tuple[datetime.date, datetime.date]]
    holidays: set[datetime.date]
    #: By class and weekday, 1 for Monday: number and subject.
    week: dict[tuple[str, int], list[tuple[int, str]]]
    #: The days on which only the first grade has holidays.
    first_grade_holidays: frozenset[datetime.date] = frozenset()
    days: list[datetime.date] = field(init=False)

    def __post_init__(self) -> None:
        self.days = [day for first, last in self.terms for day in every_day(first, last) if day.weekday() < 5 and day not in self.holidays]

    @property
    def classes(self) -> list[str]:
        return sorted({school_class for school_class, _ in self.week})

    def lessons(self, school_class: str, days: Iterable[datetime.date]) -> list[Lesson]:
        return [
            Lesson(school_class, day, number, subject)
            for day in days if not self.is_on_own_holidays(school_class, day)
            for number, subject in sorted(self.week.get((school_class, day.isoweekday()), []))]

    def is_on_own_holidays(self, school_class: str, day: datetime.date) -> bool:
        return day in self.first_grade_holidays and curriculum.grade(school_class) == 1

    def courses(self, school_class: str) -> dict[str, list[Lesson]]:
        """All lessons of the year by subject, those that are to come too."""
        found: dict[str, list[Lesson]] = defaultdict(list)
        for lesson in self.lessons(school_class, self.days):
            found[lesson.subject].append(lesson)
        return found


def every_day(first: datetime.date, last: datetime.date) -> Iterable[datetime.date]:
    return (first + datetime.timedelta(days=count) for count in range((last - first).days + 1))
