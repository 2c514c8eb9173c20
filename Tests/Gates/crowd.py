"""What really happened at the gates of the long trial. It is made up first, so it owes nothing to the way Access reads it."""

import datetime
import random
from collections import defaultdict
from dataclasses import dataclass

from large_school import LargeSchool, Pupil
from simulators.gate import Gate
from simulators.ironlogic import IronLogic
from simulators.own import OwnGate

DAYS_BEFORE = 3
OPENS, CLOSES = datetime.time(7), datetime.time(18)
#: Nobody passes twice within one such time, less two minutes.
SLOT = datetime.timedelta(minutes=10)
PASSAGE, SECOND_TOUCH, REFUSED, ABANDONED = "passage", "second touch", "refused", "abandoned"


@dataclass
class Touch:
    """One card at one gate. Until a touch of the trial's own minutes has happened, it has no time."""

    gate: Gate
    card: int
    pupil: Pupil | None
    way: str
    what: str
    at: datetime.datetime | None
    #: Whether the gate's clock was right.
    is_timed: bool = True

    def happen(self) -> None:
        past, self.at = self.at, self.at or datetime.datetime.now(datetime.UTC)
        self.is_timed = not self.gate.clock_error
        opened = self.gate.touch(self.card, self.way, past, goes=self.what != ABANDONED)
        assert opened == (self.what != REFUSED), f"{self.gate.name} has decided wrongly: {self}"


class Crowd:
    """Three days and today, during which no gate had a link, and a last passage of every fourth pupil during the trial itself.

    Each day a pupil goes in and out by turns, by any gates. Half of the days end with an entry: he has left without his card.
    """

    def __init__(self, school: LargeSchool, gates: list[Gate], readings: int, chance: random.Random) -> None:
        self.school, self.chance = school, chance
        now = datetime.datetime.now(school.zone).replace(microsecond=0)
        self.today = now.date()
        last = chance.sample(school.pupils, len(school.pupils) // 4)
        few = readings // 50
        passages = self._passages(gates, readings - len(last) - 3 * few, now)
        # Only these tell of a card that did not open, or of a gate that opened for nothing.
        refusing = [gate for gate in gates if isinstance(gate, OwnGate | IronLogic)]
        sensing = [gate for gate in refusing if isinstance(gate, OwnGate) or gate.has_passage_sensor]
        self.stored = sorted([
            *passages,
            *(Touch(one.gate, one.card, one.pupil, one.way, SECOND_TOUCH, self._after(one, 2, 20))
              for one in chance.sample([one for one in passages if not one.gate.clock_error], few)),
            *(Touch(chance.choice(refusing), school.new_card(), None, "in", REFUSED, one.at) for one in chance.sample(passages, few)),
            *(Touch(chance.choice(sensing), one.card, one.pupil, other(one.way), ABANDONED, self._after(one, 200, 300))
              for one in chance.sample(passages, few)),
        ], key=lambda touch: touch.at)
        inside = self._inside(passages)
        self.live = [Touch(chance.choice(gates), one.card, one, "out" if one.id in inside else "in", PASSAGE, None) for one in last]

    @property
    def touches(self) -> list[Touch]:
        return self.stored + self.live

    def passages(self) -> dict[str, list[Touch]]:
        """Of each pupil, in the order of time."""
        found = defaultdict(list)
        for touch in self.touches:
            if touch.what == PASSAGE:
                found[touch.pupil.id].append(touch)
        return found

    def has_stored_today(self, gate: Gate) -> bool:
        return any(touch.gate is gate and touch.at and touch.at.date() == self.today for touch in reversed(self.stored))

    def inside(self) -> set[str]:
        return self._inside(self.touches)

    def _inside(self, touches: list[Touch]) -> set[str]:
        today = [one for one in touches if one.what == PASSAGE and one.at.astimezone(self.school.zone).date() == self.today]
        ways = {one.pupil.id: one.way for one in sorted(today, key=lambda touch: touch.at)}
        return {pupil for pupil, way in ways.items() if way == "in"}

    def _passages(self, gates: list[Gate], count: int, now: datetime.datetime) -> list[Touch]:
        slots = []
        for before in range(DAYS_BEFORE, -1, -1):
            day = self.today - datetime.timedelta(days=before)
            begin, end = (datetime.datetime.combine(day, time, self.school.zone) for time in (OPENS, CLOSES))
            slots += [begin + SLOT * number for number in range((min(end, now - SLOT) - begin) // SLOT)]
        passages: list[Touch] = []
        for place in sorted(self.chance.sample(range(len(self.school.pupils) * len(slots)), count)):
            pupil = self.school.pupils[place // len(slots)]
            at = slots[place % len(slots)] + datetime.timedelta(seconds=self.chance.randrange(120))
            goes_on = passages and passages[-1].pupil == pupil and passages[-1].at.date() == at.date()
            passages.append(Touch(self.chance.choice(gates), pupil.card, pupil, other(passages[-1].way) if goes_on else "in", PASSAGE, at))
        return passages

    def _after(self, touch: Touch, least: int, most: int) -> datetime.datetime:
        return touch.at + datetime.timedelta(seconds=self.chance.randint(least, most))


def other(way: str) -> str:
    return "out" if way == "in" else "in"
