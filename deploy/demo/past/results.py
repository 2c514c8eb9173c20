"""What the pupils have come to: after each period that is over, from their marks, and in the years before this one."""

import datetime
import random
from collections import defaultdict
from collections.abc import Callable, Iterable

from past import keeping
from past.days import Lesson, Year, is_marked
from past.pupils import Pupil

#: Its number, first and last day.
Period = tuple[int, datetime.date, datetime.date]


def periods(year: Year, grade: int) -> list[Period]:
    """Quarters, or half-years for the oldest, numbered from 1."""
    terms = year.terms if grade < 10 else [(year.terms[0][0], year.terms[1][1]), (year.terms[2][0], year.terms[3][1])]
    return [(number, first, last) for number, (first, last) in enumerate(terms, 1)]


def lessons_left(year: Year) -> dict[Lesson, tuple[int, int]]:
    """For each lesson its period, and the lessons from it on until few marks are counted, two weeks before the period's end."""
    found: dict[Lesson, tuple[int, int]] = {}
    for name in year.classes:
        for subject, course in year.courses(name).items():
            if keeping.teacher_of(name, subject) == keeping.SPARING:
                continue
            for part, first, last in periods(year, course[0].grade):
                own = [lesson for lesson in course if first <= lesson.day <= last]
                in_time = sum((last - lesson.day).days > 14 for lesson in own)
                found |= {lesson: (part, max(1, in_time - place)) for place, lesson in enumerate(own)}
    return found


def of_periods(
    marks: Iterable[list[object]], subjects: dict[tuple[str, datetime.date, int], str], pupils: Iterable[Pupil], year: Year,
    today: datetime.date
) -> Iterable[list[object]]:
    """Lines of the list: the average of each period and subject, half up, as the pages propose it."""
    home = {pupil.number: pupil.school_class for pupil in pupils}
    over = {grade: [period for period in periods(year, grade) if period[2] < today] for grade in range(1, 12)}
    sums: dict[tuple[str, int, int, str], tuple[int, int]] = defaultdict(lambda: (0, 0))
    for number, day, lesson, _, value, weight, *_ in marks:
        assert isinstance(day, datetime.date) and isinstance(lesson, int)
        school_class = home[str(number)]
        grade = Lesson(school_class, day, lesson, "").grade
        for part, first, last in over[grade]:
            if first <= day <= last:
                key = str(number), grade, part, subjects[school_class, day, lesson]
                heavy = int(str(weight or 1))
                sums[key] = sums[key][0] + heavy * int(str(value)), sums[key][1] + heavy
    for (number, grade, part, subject), (points, weights) in sorted(sums.items()):
        yield [number, year.days[0].year, grade, part, subject, rounded(points, weights), ""]
    for number, grade, part in sorted({key[:3] for key in sums}):
        yield [number, year.days[0].year, grade, part, "Поведение", "зач", ""]


def of_running_period(
    marks: Iterable[list[object]], subjects: dict[tuple[str, datetime.date, int], str], classes: dict[str, list[Pupil]], year: Year,
    today: datetime.date, chance: random.Random, untouched: Callable[[str, str], bool]
) -> Iterable[list[object]]:
    """In a period's last week its marks are being set, each day by more teachers; a few have hardly begun on its last day.

    `untouched` says by class and subject which gradebooks get none.
    """
    own = defaultdict(list)
    home = {pupil.number: name for name, pupils in classes.items() for pupil in pupils}
    for number, day, lesson, _, value, weight, *_ in marks:
        if name := home.get(str(number)):
            assert isinstance(day, datetime.date) and isinstance(lesson, int)
            own[number, subjects[name, day, lesson]].append((day, int(str(value)), int(str(weight or 1))))
    yesterday = today - datetime.timedelta(days=1)
    for name, pupils in classes.items():
        for subject, (lesson, *_) in sorted(year.courses(name).items()):
            ahead = [period for period in periods(year, lesson.grade) if period[2] >= today]
            teacher = keeping.teacher_of(name, subject)
            days_before = random.Random(teacher).randint(3, 6)
            if not ahead or not lesson.is_marked or untouched(name, subject) or (ahead[0][2] - today).days > days_before:
                continue
            part, first, _ = ahead[0]
            for pupil in pupils[:chance.choice([0, 12, 25, len(pupils)])] if teacher in keeping.LAST_TO_MARK else pupils:
                given = [(value, weight) for day, value, weight in own[pupil.number, subject] if day >= first]
                points, weights = sum(value * weight for value, weight in given), sum(weight for _, weight in given)
                # A teacher who asks few may have no mark of his.
                if given:
                    yield [pupil.number, year.days[0].year, lesson.grade, part, subject, rounded(points, weights), yesterday]


def rounded(points: int, weights: int) -> int:
    """The average, half up."""
    return (2 * points + weights) // (2 * weights)


def of_years(
    pupils: Iterable[Pupil], known: Iterable[tuple[str, int]], year: Year, chance: random.Random
) -> Iterable[list[object]]:
    """The marks of earlier years; the first grade has none."""
    taught = defaultdict(list)
    for subject, grade in sorted(known):
        if is_marked(grade, subject):
            taught[grade].append(subject)
    for pupil in pupils:
        now = int(pupil.school_class.rstrip("АБВГДЕЖЗ"))
        for grade in range(2, now):
            for subject in taught[grade]:
                mark = max("3", pupil.mark(False, chance))
                yield [pupil.number, year.days[0].year - now + grade, grade, "year", subject, mark, ""]
