"""When pupils came and went, as the log of a turnstile has it."""

import datetime
import random
from collections.abc import Callable, Iterable

from hours import bells_of

from past.days import Lesson
from past.pupils import Pupil

#: The turnstile numbers the pupils of the list from here on.
FIRST_USER = 1001


def log(
    pupils: list[Pupil], lessons: dict[str, list[Lesson]], chance: random.Random, has_card: Callable[[Pupil, datetime.date], bool]
) -> tuple[str, list[list[str]]]:
    """The log in the order of time, and who its users are. Whoever was ill did not come; one in fifty forgets to touch on his way out."""
    touches: list[tuple[datetime.datetime, int, int]] = []
    users = []
    for user, pupil in enumerate(pupils, FIRST_USER):
        users.append([str(user), pupil.number])
        usual, bells = chance.randint(-25, -6), bells_of(pupil.school_class)
        for day, last in last_lessons(lessons[pupil.school_class]):
            if day in pupil.ill or not has_card(pupil, day):
                continue
            midnight = datetime.datetime.combine(day, datetime.time())
            came = midnight + datetime.timedelta(minutes=bells[1][0] + usual, seconds=int(chance.gauss(0, 150)))
            touches.append((came, user, 0))
            if chance.random() > 0.02:
                touches.append((midnight + datetime.timedelta(minutes=bells[last][1], seconds=chance.randint(90, 1500)), user, 1))
    # These touches are dropped last, so that the flu moves nobody else's.
    touches = [(moment, user, state) for moment, user, state in touches if moment.date() not in pupils[user - FIRST_USER].flu]
    return "".join(line(*touch) for touch in sorted(touches)), users


def line(moment: datetime.datetime, user: int, state: int) -> str:
    """One touch as the turnstile writes it; state 0 is in, 1 is out."""
    return f"{user:>9}\t{moment:%Y-%m-%d %H:%M:%S}\t1\t{state}\t1\t0\r\n"


def last_lessons(lessons: list[Lesson]) -> Iterable[tuple[datetime.date, int]]:
    """The days of a class with the number of its last lesson."""
    ends: dict[datetime.date, int] = {}
    for lesson in lessons:
        ends[lesson.day] = max(ends.get(lesson.day, 1), lesson.number)
    return ends.items()
