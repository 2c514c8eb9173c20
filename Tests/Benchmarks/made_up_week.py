"""The week of a made-up, tightly staffed school, in the JSON of Journal's `SchoolWeek`.

The school has 30 classes, 845 lessons of which 122 are divided, three gyms, and 41 teachers with 17 to 30 hours. The 11 with fewest hours
and no daily subject have a free day, and 7 others come late twice a week. The bells of a second shift overlap those of the first.
"""

from __future__ import annotations

import json
import uuid
from collections import Counter
from typing import Any

#: The grade of each class.
GRADES = [grade for grade, count in enumerate([2, 2, 2, 2, 4, 4, 4, 3, 3, 2, 2], start=1) for _ in range(count)]
ENGLISH, SPORT, COMPUTING, CRAFT = "Английский язык", "Физическая культура", "Информатика", "Труд"
#: The hours that each teacher of a department should get, and the weekly hours of its subjects in grades 1 to 11.
DEPARTMENTS = [
    ([28, 28, 28, 25, 21, 19], {"Русский язык": "55555643333", "Литература": "44443322333"}),
    ([29, 28, 26, 22, 19], {"Математика": "45555500000", "Алгебра": "00000044444", "Геометрия": "00000022222"}),
    ([27, 27, 27, 27, 24, 24], {ENGLISH: "02223333333"}),
    ([28, 22, 20], {"История": "00003322222", "Обществознание": "00000011122"}),
    ([28, 28, 28], {"Окружающий мир": "22220000000", "География": "00001122211", "Биология": "00001112222", "Химия": "00000002222"}),
    ([18, 17], {"Физика": "00000022333"}),
    ([19, 19], {COMPUTING: "00000011111", "ОБЗР": "00000001111"}),
    ([30, 30], {CRAFT: "21112221100"}),
    ([27], {"Музыка": "11111111000", "ИЗО": "11111110000"}),
    ([27, 25, 20], {SPORT: "22223322233"}),
]
ROOMS = {SPORT: ["gym 1", "gym 2", "gym 3"], COMPUTING: ["lab 1", "lab 2"]}
#: The minutes after midnight at which the shifts begin. The second one's first lesson overlaps the first one's sixth and seventh.
FIRST_SHIFT, SECOND_SHIFT = 8 * 60, 13 * 60
#: How many teachers have a free day, and how many others cannot come to the first lesson twice a week.
FREE_DAYS, LATE_TEACHERS = 11, 7


def identifier(*parts: object) -> str:
    return str(uuid.uuid5(uuid.NAMESPACE_OID, repr(parts)))


def school_class(index: int, second_shift: tuple[int, ...]) -> dict[str, Any]:
    shift, start = (2, SECOND_SHIFT) if GRADES[index] in second_shift else (1, FIRST_SHIFT)
    bells = [{"number": hour + 1, "starts": start + 50 * hour, "ends": start + 50 * hour + 40} for hour in range(7)]
    days = [{"weekday": weekday, "shift": shift, "bells": bells} for weekday in range(1, 6)]
    return {"id": identifier(index), "name": str(index), "grade": GRADES[index], "days": days, "extraDays": [], "pupilSets": []}


def course(index: int, subject: str, hours: int, teachers: list[str], first_tie: int) -> list[dict[str, Any]]:
    """The lessons of a class in a subject, with a group for each teacher. The composer's side fills in the points."""
    whole = {
        "group": identifier(index), "classes": [identifier(index)], "subject": subject, "roomChoices": ROOMS.get(subject, []),
        "points": 0, "length": 1, "weeks": "1", "counts": True, "isSport": subject == SPORT, "mayDouble": False, "key": ""}
    if len(teachers) == 1:
        return [whole | {"teachers": teachers}] * hours
    return [
        whole | {"teachers": [teacher], "group": identifier(index, subject, teacher), "division": subject, "tie": first_tie + hour}
        for hour in range(hours) for teacher in teachers]


def wish(teacher: str, day: int, until: int) -> dict[str, Any]:
    return {"teacher": teacher, "span": {"weekday": 1 + day % 5, "starts": 0, "ends": until}, "isWish": True}


def week(second_shift: tuple[int, ...] = ()) -> dict[str, Any]:
    """The school with some grades in the second shift. A course goes to the teachers of its department who lack most hours."""
    lessons: list[dict[str, Any]] = []
    load: Counter[str] = Counter()
    wanted: dict[str, int] = {}
    for department, (posts, subjects) in enumerate(DEPARTMENTS):
        staff = {identifier("teacher", department, number): post for number, post in enumerate(posts)}
        wanted |= staff
        for subject, plan in subjects.items():
            for index, grade in enumerate(GRADES):
                groups = 2 if subject in (ENGLISH, COMPUTING, CRAFT) else 1
                teachers = sorted(staff, key=lambda teacher: load[teacher] - wanted[teacher])[:groups]
                if grade <= 4 and subject not in (ENGLISH, SPORT):
                    teachers = [identifier("class teacher", index)]
                hours = int(plan[grade - 1])
                load.update(teachers * hours)
                lessons += course(index, subject, hours, teachers, first_tie=len(lessons))
    # Those with fewest hours get a free day, unless they teach a class every day.
    courses = Counter((lesson["teachers"][0], lesson["group"], lesson["subject"]) for lesson in lessons)
    daily = {teacher for (teacher, _, _), hours in courses.items() if hours >= 5}
    free = sorted((teacher for teacher in wanted if teacher not in daily), key=load.__getitem__)[:FREE_DAYS]
    late = sorted((teacher for teacher in wanted if teacher not in free), key=load.__getitem__)[:LATE_TEACHERS]
    # Two who share their divided lessons have their wishes on the same days.
    pairs = {lesson["teachers"][0]: lesson["tie"] for lesson in lessons if "tie" in lesson}
    turns = list(dict.fromkeys(pairs.get(teacher, teacher) for teacher in free + late))
    day = {teacher: turns.index(pairs.get(teacher, teacher)) for teacher in free + late}
    blocks = [wish(teacher, day[teacher], until=24 * 60) for teacher in free]
    blocks += [wish(teacher, day[teacher] + step, until=FIRST_SHIFT + 40) for teacher in late for step in (0, 2)]
    return {"classes": [school_class(index, second_shift) for index in range(len(GRADES))], "lessons": lessons, "blocks": blocks}


if __name__ == "__main__":
    print(json.dumps(week()))
