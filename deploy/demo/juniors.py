#!/usr/bin/env python3
"""Lays out the week of the first five grades, so that nobody is in two places: their own teachers have them most of the time, for English
and sport they share three others. The senior classes follow the real timetable in data/timetables.

It writes school/timetable.csv, which lies in the repository, so nobody needs to run this.
"""

import csv
import itertools
import random
from pathlib import Path

HERE = Path(__file__).parent
#: How many lessons there are on each day.
DAYS = {"mon": 5, "tue": 4, "wed": 5, "thu": 5, "fri": 5}
#: What is learned how often; nothing twice a day.
WEEK = {
    "Физкультура": 3, "Английский язык": 2, "Русский язык": 5, "Математика": 5, "Литературное чтение": 4, "Окружающий мир": 2, "Музыка": 1,
    "ИЗО": 1, "Технология": 1,
}
ENGLISH, SPORT = ("S011", "S012"), "S013"
CLASSES = [f"{grade}{letter}" for grade in range(1, 6) for letter in "АБ"]
#: These have English in two groups at one hour.
DIVIDED = ("3Б", "5А", "5Б")
LANGUAGE_ROOM = "118"


def shared(name: str, grade: int, index: int) -> tuple[list[str], str]:
    """Whom and which room a lesson needs that others need too."""
    if name == "Английский язык":
        return (list(ENGLISH), LANGUAGE_ROOM) if CLASSES[index] in DIVIDED else ([ENGLISH[index % 2]], "")
    return ([SPORT], "Малый зал") if grade > 2 else ([], "Игровой зал")


def arrange(chance: random.Random) -> list[dict[tuple[str, int], str]] | None:
    """Subjects by day and hour for each class; nothing when this attempt has come to a dead end."""
    taken: set[tuple[str, int, str]] = set()
    week: list[dict[tuple[str, int], str]] = [{} for _ in CLASSES]
    hours = [(day, number) for day, count in DAYS.items() for number in range(1, count + 1)]
    # Those who need both teachers of English come first: they have the least choice.
    for index in sorted(range(len(CLASSES)), key=lambda index: CLASSES[index] not in DIVIDED):
        grade = int(CLASSES[index][0])
        for name in ("Английский язык", "Физкультура"):
            needs, room = shared(name, grade, index)
            needs = [*needs, room] if room else needs
            for _ in range(WEEK[name]):
                free = [
                    hour for hour in hours
                    if hour not in week[index] and all((*hour, need) not in taken for need in needs)
                    and not any(day == hour[0] and other == name for (day, _), other in week[index].items())]
                if not free:
                    return None
                hour = chance.choice(free)
                week[index][hour] = name
                taken.update((*hour, need) for need in needs)
    return week if all(fill(one, chance) for one in week) else None


def fill(week: dict[tuple[str, int], str], chance: random.Random) -> bool:
    """Puts what the class's own teacher has into the hours that are left."""
    free = {day: [number for number in range(1, count + 1) if (day, number) not in week] for day, count in DAYS.items()}
    for name in list(WEEK)[2:]:
        days = sorted((day for day in DAYS if free[day]), key=lambda day: (-len(free[day]), chance.random()))[:WEEK[name]]
        if len(days) < WEEK[name]:
            return False
        for day in days:
            week[day, free[day].pop(0)] = name
    return not any(free.values())


def shows_groups_daily(week: list[dict[tuple[str, int], str]]) -> bool:
    """Whether on every day the second teacher of English has half a class and another lesson: a demo may have one school day only."""
    lessons = [
        (day, CLASSES[index] in DIVIDED) for index, own in enumerate(week) for (day, _), name in own.items()
        if name == "Английский язык" and ENGLISH[1] in shared(name, int(CLASSES[index][0]), index)[0]]
    return all((day, True) in lessons and sum(other == day for other, _ in lessons) > 1 for day in DAYS)


def lines() -> list[list[str]]:
    chance = random.Random(20)
    week = next(found for found in (arrange(chance) for _ in itertools.count()) if found and shows_groups_daily(found))
    rows = []
    for index, name in enumerate(CLASSES):
        own, room, grade = f"S{index + 1:03d}", str(101 + index), int(name[0])
        for day, count in DAYS.items():
            for number in range(1, count + 1):
                subject = week[index][day, number]
                if subject == "Английский язык" and name in DIVIDED:
                    rows += [[name, day, str(number), subject, ENGLISH[0], room, "1 группа"],
                             [name, day, str(number), subject, ENGLISH[1], LANGUAGE_ROOM, "2 группа"]]
                    continue
                needs, place = shared(subject, grade, index) if subject in ("Английский язык", "Физкультура") else ([], "")
                rows.append([name, day, str(number), subject, needs[0] if needs else own, place or room, ""])
    return rows


def write() -> None:
    """Writes the list anew; the same each time."""
    with open(HERE / "school" / "timetable.csv", "w", encoding="utf-8", newline="") as file:
        writer = csv.writer(file, lineterminator="\n")
        writer.writerow(["class", "day", "number", "subject", "teacher", "room", "group"])
        writer.writerows(lines())


if __name__ == "__main__":
    write()
