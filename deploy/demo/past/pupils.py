"""How the pupils did and when they were missing, after real ones, and what their teachers wrote about them."""

import datetime
import math
import random
import re
from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field

from past.days import Lesson
from past.topics import Written

#: With fewer marks in a period nobody is assessed.
FEWEST_MARKS = 3
#: Only in these subjects does a weak pupil fail a period; other teachers give no «2» that his other marks do not make up for.
STRICT_SUBJECTS = {"Русский язык", "Математика", "Алгебра", "Геометрия"}


@dataclass
class Pupil:
    """A pupil of the lists with the marks and absences of a real one."""

    number: str
    school_class: str
    is_girl: bool
    #: Of the first and the second half of the year, 0 to 20.
    grades: tuple[int, int]
    #: Lessons missed in a year.
    absences: int
    #: On which days he was ill, and which single lessons he missed or came late to, with what the gradebook says.
    ill: set[datetime.date] = field(default_factory=set)
    missed: dict[tuple[datetime.date, int], str] = field(default_factory=dict)
    #: Further days of illness, which are chosen after his marks.
    flu: set[datetime.date] = field(default_factory=set)

    def was_at(self, lesson: Lesson) -> bool:
        return lesson.day not in self.ill and self.missed.get((lesson.day, lesson.number), "оп").startswith("оп")

    def mark(self, is_second_half: bool, chance: random.Random) -> str:
        """His period grade of 20 points, a little better or worse each time, on the scale from 2 to 5."""
        points = self.grades[is_second_half] + chance.gauss(0, 2.2)
        return "2" if points < 4.5 else "3" if points < 9 else "4" if points < 13.5 else "5"


def listed(lines: list[dict[str, str]], real: list[dict[str, str]]) -> list[Pupil]:
    """Each pupil of the lists gets a real one's year; who left the second examination out keeps the first grade."""
    found = []
    for index, line in enumerate(lines):
        other = real[index % len(real)]
        first = int(other["G1"])
        found.append(Pupil(
            line["pupil_number"], line["class"], line["gender"] == "f", (first, int(other["G2"]) or first), int(other["absences"])))
    return found


def miss(pupil: Pupil, lessons: list[Lesson], year_days: int, chance: random.Random) -> None:
    """Spreads what he missed over his days so far: illnesses of some days, then single lessons, and a morning too late."""
    by_day: dict[datetime.date, list[Lesson]] = defaultdict(list)
    for lesson in lessons:
        by_day[lesson.day].append(lesson)
    days = sorted(by_day)
    left = round(pupil.absences * len(days) / year_days)
    while left >= 5 and len(pupil.ill) < len(days) // 2:
        start = chance.randrange(len(days))
        for day in days[start:start + min(left // 5, chance.randint(1, 5))]:
            left -= len(by_day[day]) if day not in pupil.ill else 1
            pupil.ill.add(day)
    for lesson in chance.sample(lessons, min(max(0, left), len(lessons))):
        pupil.missed[lesson.day, lesson.number] = chance.choice(["absent", "absent", "excused", f"оп {chance.randint(6, 20)}"])


def absences(pupils: Iterable[Pupil]) -> Iterable[list[object]]:
    """Lines of the list: a day as a whole, single lessons by their numbers. Only «б» names illness as the reason."""
    for pupil in pupils:
        yield from ([pupil.number, day, "", "б"] for day in sorted(pupil.flu))
        yield from ([pupil.number, day, "", "excused"] for day in sorted(pupil.ill))
        yield from ([pupil.number, day, number, state] for (day, number), state in sorted(pupil.missed.items()) if day not in pupil.ill)


#: What a mark for an ordinary lesson says beside it, now and then.
NOTES = ["за работу у доски", "за ответ с места", "за дополнение", *[""] * 72]


def marks(
    written: Iterable[Written], pupils: dict[str, list[Pupil]], half: datetime.date, chance: random.Random,
    left: dict[Lesson, tuple[int, int]]
) -> Iterable[list[object]]:
    """Lines of the list: everybody who was there after a work, in other lessons a few of those who were asked least often.

    `left` has a lesson's period, and in how many more lessons its teacher means to give everybody enough marks there.
    """
    asked: Counter[tuple[str, str, int]] = Counter()
    # Twice the points above an average of 2.5.
    spare: Counter[tuple[str, str, int]] = Counter()

    def ask(pupil: Pupil, lesson: Lesson, period: int, weight: int = 1) -> str:
        key = pupil.number, lesson.subject, period
        mark = pupil.mark(lesson.day >= half, chance)
        if mark == "2" and lesson.subject not in STRICT_SUBJECTS and spare[key] < weight:
            mark = "3"
        asked[key] += 1
        spare[key] += weight * (2 * int(mark) - 5)
        return mark

    for one in written:
        lesson = one.lesson
        period, lessons = left.get(lesson, (0, 0))
        present = [pupil for pupil in pupils[lesson.school_class] if pupil.was_at(lesson)]
        if not lesson.is_marked or not present:
            continue
        if one.work:
            for pupil in present:
                mark = ask(pupil, lesson, period, int(one.work[1] or 1))
                yield [pupil.number, lesson.day, lesson.number, "", mark, one.work[1], one.work[0], ""]
                if one.work[0].startswith("Диктант"):
                    # It has a task of its own, and a mark for that.
                    yield [pupil.number, lesson.day, lesson.number, "", {"5": "4"}.get(mark, "5"), one.work[1], "Задание к диктанту", ""]
        else:
            turns = sorted((asked[pupil.number, lesson.subject, period], chance.random(), place) for place, pupil in enumerate(present))
            owed = sum(max(0, FEWEST_MARKS - count) for count, *_ in turns)
            for pupil in (present[place] for *_, place in turns[:max(chance.randint(3, 5), math.ceil(owed / lessons) if lessons else 0)]):
                mark = ask(pupil, lesson, period)
                yield [pupil.number, lesson.day, lesson.number, "", mark, "", "", chance.choice(NOTES) if mark > "2" else ""]


def agree(text: str, is_girl: bool) -> str:
    """«{Забыл|Забыла} форму» as it is said of a boy or of a girl."""
    return re.sub(r"\{([^|}]*)\|([^}]*)\}", lambda found: found.group(2 if is_girl else 1), text)


def words(
    pupils: Iterable[Pupil], lessons: dict[str, list[Lesson]], texts: list[dict[str, str]], chance: random.Random
) -> Iterable[list[object]]:
    """Lines with remarks and comments: the better he does, the rarer the remarks; each text once for a pupil."""
    for pupil in pupils:
        own = [lesson for lesson in lessons[pupil.school_class] if pupil.was_at(lesson)]
        if not own:
            continue
        weeks = len({lesson.day.isocalendar().week for lesson in own})
        for text in chance.sample(texts, min(len(texts), round(weeks * chance.uniform(0, 0.25)))):
            if text["for"] == "parents" and chance.random() < pupil.grades[0] / 25:
                continue
            fitting = [lesson for lesson in own if not text["subject"] or lesson.subject in text["subject"].split("|")]
            if fitting:
                lesson = chance.choice(fitting)
                yield [pupil.number, lesson.day, agree(text["text"], pupil.is_girl), text["for"], lesson.subject]
