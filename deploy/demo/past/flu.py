"""The flu of the last two weeks, which the education department's chart shows. The real pupils' absences are too few for that chart."""

import datetime
import random
from collections import Counter
from collections.abc import Collection, Mapping

from past.days import Lesson
from past.pupils import Pupil

#: How many pupils have it on the first and on the last day. About twenty are ill today.
FIRST, LAST = 8, 17
MOST_IN_CLASS = 5
#: The chance that a pupil is still ill on the next school day.
LASTS = 0.75


def spread(
    pupils: list[Pupil], lessons: Mapping[str, list[Lesson]], days: list[datetime.date], seen: Collection[tuple[object, object]],
    chance: random.Random
) -> None:
    """Gives some pupils days of flu. `seen` has the number and the day of each pupil with a mark or a remark, who was at school."""
    taught = {(name, lesson.day) for name, own in lessons.items() for lesson in own}
    sick: list[Pupil] = []
    for place, day in enumerate(days):
        wanted = FIRST + (LAST - FIRST) * (place + 1) // len(days) + chance.randint(-1, 1)
        candidates = [pupil for pupil in sick if chance.random() < LASTS] + chance.sample(pupils, len(pupils))
        sick, in_class = [], Counter[str]()
        for pupil in candidates:
            # An imported absence needs a lesson.
            if (pupil.school_class, day) not in taught or (pupil.number, day) in seen or day in pupil.ill | pupil.flu:
                continue
            if len(sick) < wanted and in_class[pupil.school_class] < MOST_IN_CLASS and all(day != missed for missed, _ in pupil.missed):
                pupil.flu.add(day)
                sick.append(pupil)
                in_class[pupil.school_class] += 1
