#!/usr/bin/env python3
"""Lays out the week of every class by curriculum.py, without gaps, so that no teacher and no room is needed twice at one hour.

It writes school/timetable.csv, which lies in the repository, so nobody needs to run this.
"""

import argparse
import itertools
import random
from collections import Counter

from curriculum import CHAIRS, CLASS_TEACHER, CLASSES, DIVIDED, ILL, JUNIOR_ENGLISH, SUBJECT_TEACHER, grade, teachers, week_of
from school import LISTS, write

#: In the order in which days get a lesson more than the others: the middle of the week first.
DAYS = ["wed", "tue", "thu", "fri", "mon"]
WEEK = ["mon", "tue", "wed", "thu", "fri"]
#: The hall of each grade.
HALLS = ["Игровой зал"] * 2 + ["Малый зал"] * 2 + ["Спортзал 1"] * 2 + ["Спортзал 2"] * 2 + ["Большой зал"] * 3
#: From the fifth grade on these are taught in their teacher's room, everything else in that of the class.
EQUIPPED = ("Физика", "Химия", "Биология", "Информатика", "Музыка", "ИЗО", "Труд")
WITH_ROOMS = [number for subjects, numbers in CHAIRS.items() if subjects[0] in EQUIPPED for number in numbers]
#: These come early in the day, these late.
HARD, LIGHT = ("Русский язык", "Математика", "Алгебра", "Геометрия"), ("Физкультура", "Музыка", "ИЗО", "Труд", "ОРКСЭ", "ОБЗР")
LANGUAGE_ROOM = "118"

#: A day and the number of a lesson.
Hour = tuple[str, int]


def places(school_class: str, subject: str) -> list[tuple[str, str]]:
    """Teacher and room of a lesson, or of each of its groups."""
    who, index, is_junior = teachers(school_class, subject), CLASSES.index(school_class), grade(school_class) <= 4
    if subject == "Физкультура":
        room = HALLS[grade(school_class) - 1]
    elif subject in EQUIPPED and not is_junior:
        room = str(301 + WITH_ROOMS.index(int(who[0][1:])))
    else:
        room = str(101 + index if is_junior else 193 + index)
    return list(zip(who, (room, LANGUAGE_ROOM), strict=False))


def lay_out(school_class: str, taken: set[tuple[Hour, str]], chance: random.Random) -> dict[Hour, str] | None:
    """The subjects of one class by hour; nothing when this attempt comes to a dead end."""
    hours = week_of(school_class)
    free = [(DAYS[count % 5], count // 5 + 1) for count in range(sum(hours.values()))]
    week: dict[Hour, str] = {}
    # What is taught daily has no choice of days, and a hall or a teacher of two groups little choice of hours.
    for subject in sorted(hours, key=lambda name: (hours[name] < 5, name not in ("Английский язык", "Физкультура"), -hours[name])):
        needs = [need for place in places(school_class, subject) for need in place]
        lateness = 1 if subject in HARD else -1 if subject in LIGHT else 0
        for count in range(hours[subject]):
            days = Counter(day for (day, _), other in week.items() if other == subject)
            possible = [hour for hour in free if days[hour[0]] <= count // 5 and not any((hour, need) in taken for need in needs)]
            if not possible:
                return None
            chosen = chance.choices(possible, [2.0 ** (-lateness * number) for _, number in possible])[0]
            free.remove(chosen)
            week[chosen] = subject
    return week


def attempt(chance: random.Random) -> list[list[str]]:
    """The lines of the list; none when some class finds no week beside the others."""
    taken: set[tuple[Hour, str]] = set()
    found = []
    for school_class in CLASSES:
        week = next(filter(None, (lay_out(school_class, taken, chance) for _ in range(200))), None)
        if not week:
            return []
        for hour in sorted(week, key=lambda hour: (WEEK.index(hour[0]), hour[1])):
            groups = places(school_class, week[hour])
            for number, (teacher, room) in enumerate(groups, 1):
                taken |= {(hour, teacher), (hour, room)}
                found.append([school_class, hour[0], str(hour[1]), week[hour], teacher, room, f"{number} группа" if groups[1:] else ""])
    return found


def shows_something_daily(lines: list[list[str]]) -> bool:
    """A demo may have one school day only, so each day has lessons for the teachers whom it shows.

    The two who sign in have the first lesson, the ill one has some, and the second teacher of English half a class and another lesson.
    """
    def has(day: str) -> bool:
        own = [(teacher, name, number) for name, held, number, _, teacher, *_ in lines if held == day]
        english = [name for teacher, name, _ in own if teacher == JUNIOR_ENGLISH[1]]
        first = {teacher for teacher, _, number in own if number == "1"}
        return ({CLASS_TEACHER, SUBJECT_TEACHER} <= first and any(teacher == ILL for teacher, *_ in own)
                and len(english) > 1 and any(name in DIVIDED for name in english))

    return all(map(has, WEEK))


def arrange() -> None:
    """Writes the list anew; the same each time."""
    chance = random.Random(20)
    lines = next(filter(shows_something_daily, (attempt(chance) for _ in itertools.count())))
    write(LISTS / "timetable.csv", ["class", "day", "number", "subject", "teacher", "room", "group"], lines)


if __name__ == "__main__":
    argparse.ArgumentParser(description=__doc__).parse_args()
    arrange()
