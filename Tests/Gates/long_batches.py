"""One turnstile sends the largest batch that Access allows and then one that is too large, with reset clocks and a blocked card in them."""

import datetime
import json
import random
import time
from collections import Counter
from collections.abc import Callable
from typing import NamedTuple

from entrance import Demo, Entrance
from large_school import LargeSchool, Pupil
from simulators.own import OwnGate
from verdict import WAYS, print_table, wait_until_settled

# isort: split
from chaos import Chaos
from stack.servers import wait_until

#: The limit that deploy/manual/turnstiles.md states.
MOST_READINGS = 100_000
DAYS = 40
RESET = datetime.datetime(2000, 1, 1, 0, 5)
#: Seconds within which a batch must be recorded, also by a debug build.
PATIENCE = 1500


class Swipe(NamedTuple):
    pupil: Pupil
    way: str
    at: datetime.datetime
    is_clock_reset: bool = False


def earlier_days(school: LargeSchool, count: int) -> list[Swipe]:
    """On each day every pupil enters and leaves, until there are `count` swipes."""
    today, swipes = datetime.datetime.now(school.zone).date(), []
    for before in range(DAYS, 0, -1):
        for way, hour in (("in", 7), ("out", 14)):
            start = datetime.datetime.combine(today - datetime.timedelta(days=before), datetime.time(hour), school.zone)
            swipes += [Swipe(pupil, way, start + datetime.timedelta(seconds=2 * place)) for place, pupil in enumerate(school.pupils)]
    if len(swipes) < count:
        raise ValueError(f"{len(school.pupils)} pupils do not make {count} swipes")
    return swipes[len(swipes) - count:]


def batch(swipes: list[Swipe], length: int, school: LargeSchool) -> bytes:
    """A message of `length` readings, in which the last swipe is repeated as often as that takes."""
    readings = [
        {"seq": number, "at": (RESET if swipe.is_clock_reset else swipe.at).isoformat(), "card": f"{swipe.pupil.card:010d}",
         "direction": swipe.way} for number, swipe in enumerate(swipes)]
    readings += readings[-1:] * (length - len(readings))
    return json.dumps({"boot": 1, "sentAt": datetime.datetime.now(school.zone).isoformat(), "readings": readings}).encode()


def await_slowly(what: str, seconds: float, is_so: Callable[[], object]) -> None:
    """Asks once a second, because each question starts a process."""
    wait_until(what, seconds, lambda: time.sleep(1) or is_so())


def send(gate: OwnGate, body: bytes) -> None:
    gate.until(lambda: gate.line.is_open, "it is connected")
    gate.line.send("reading", body)
    gate.line.close()


class LongBatches:
    def __init__(self, demo: Demo, readings: int, chance: random.Random, say: Callable[[str], None]) -> None:
        self.demo, self.say, self.count = demo, say, min(readings, MOST_READINGS)
        self.school = LargeSchool(demo, max(250, self.count // (2 * DAYS) + 1), chance)
        self.gate = Entrance(demo, self.school.name, self.school.zone).amqp()
        self.device = demo.ask(f"select id from access.device where name = '{self.gate.name}'")[0][0]
        self.now = datetime.datetime.now(self.school.zone).replace(microsecond=0)

    def is_right(self) -> bool:
        """Plays both batches, and prints the table."""
        school, given_up = self.school, self.demo.queued()[1]
        # Each of these pupils goes in, out and in again. The exits have a reset clock, and span more than one portion.
        today = [
            Swipe(pupil, way, self.now - datetime.timedelta(minutes=minutes, seconds=250 - place), way == "out")
            for way, minutes in (("in", 60), ("out", 45), ("in", 30)) for place, pupil in enumerate(school.pupils[:250])]
        swipes = earlier_days(school, max(0, self.count - len(today))) + today
        self._send_largest(swipes)
        self._block_first_card()
        moment = datetime.datetime.now(school.zone).replace(microsecond=0) + datetime.timedelta(seconds=2)
        await_slowly("the card is blocked in the past", 10, lambda: datetime.datetime.now(school.zone) > moment)
        blocked, others = Swipe(school.pupils[0], "out", moment), [Swipe(pupil, "out", moment) for pupil in school.pupils[1:100]]
        self._send_too_large([*swipes, blocked, *others])
        return self._compare(swipes + others, blocked, self.demo.queued()[1] - given_up)

    def _send_largest(self, swipes: list[Swipe]) -> None:
        send(self.gate, batch(swipes, MOST_READINGS, self.school))
        await_slowly("the largest batch is begun", PATIENCE, lambda: self._count("waiting_batch", "recorded_portions > 0"))
        Chaos(self.demo).kill("access")
        await_slowly("the largest batch is recorded", PATIENCE, lambda: not self._count("waiting_batch"))
        self.say(f"a batch of {MOST_READINGS:,} readings is recorded")

    def _block_first_card(self) -> None:
        [[card]] = self.demo.ask(f"select id from access.card where person_id = '{self.school.pupils[0].id}'")
        self.demo.send(self.demo.signed_in(self.school.mother), f"/access/cards/{card}/lost", {})

    def _send_too_large(self, swipes: list[Swipe]) -> None:
        before = self._count("reading")
        send(self.gate, batch(swipes, max(len(swipes), MOST_READINGS + 1), self.school))
        await_slowly("the device's page says why", 60, lambda: self._count("device_message", "fault = 'tooLarge'"))
        await_slowly("the building's data count as missing", 180, self._are_data_missing)
        assert self._count("reading") == before, "a part of the parked batch is recorded"
        letters = json.loads(self.demo.run("access", "dead-letters", "list", "--queue", "access.edge", "--json"))["access.edge"]
        [letter] = [letter for letter in letters if letter["key"] == f"device.{self.gate.name}.reading"]
        self.say(f"a larger one is parked: {letter['reason']}")
        self.demo.run("access", "dead-letters", "replay", "--queue", "access.edge", letter["id"])
        await_slowly("the replay is recorded", PATIENCE, lambda: not self._count("parked_batch") and not self._count("waiting_batch"))
        await_slowly("the building's data are complete again", 300, lambda: not self._are_data_missing())
        wait_until_settled(self.demo, PATIENCE)
        self.say("it is replayed")

    def _count(self, table: str, condition: str = "true") -> int:
        return int(self.demo.ask(f"select count(*) from access.{table} where device_id = '{self.device}' and {condition}")[0][0])

    def _are_data_missing(self) -> bool:
        return self.demo.ask(
            "select (confirmation #>> '{buildings,0,completeUntil}')::float8 < (confirmation ->> 'checkedAt')::float8 - 5 * 3600"
            f" from access.gate_confirmation where school_id = '{self.school.id}'") == [["t"]]

    def _compare(self, swipes: list[Swipe], blocked: Swipe, given_up: int) -> bool:
        ask, of_gate = self.demo.ask, f"where device_id = '{self.device}'"
        passages = ask(f"select person_id, direction, extract(epoch from occurred_at) from access.passage {of_gate} order by occurred_at")
        notices = ask(
            "select child_id, case when n.facts ? 'blockedCardUse' then 'blocked' else kind end from notifier.notice n"
            f" join notifier.directory_pupil p on p.id = n.child_id where p.school_id = '{self.school.id}'")
        inside = ask(
            f"select person_id from access.presence where school_id = '{self.school.id}' and is_inside and day = '{self.now.date()}'")
        exact = Counter((one.pupil.id, int(one.at.timestamp())) for one in swipes if not one.is_clock_reset)
        last_ways = {one.pupil.id: one.way for one in swipes if one.at.date() == self.now.date()}
        rows = [
            ("readings of long batches", Counter(readings=len(swipes) + 1), Counter(readings=self._count("reading"))),
            ("passages: who, way, order", in_order([(one.pupil.id, one.way) for one in swipes]),
             in_order([(pupil, WAYS.get(way, way)) for pupil, way, _ in passages])),
            ("passages at their time", exact, exact & Counter((pupil, round(float(at))) for pupil, _, at in passages)),
            ("inside at the end", Counter(pupil for pupil, way in last_ways.items() if way == "in"), Counter(one for [one] in inside)),
            ("passages in the feed", Counter((one.pupil.id, one.way) for one in swipes),
             Counter((pupil, WAYS[kind]) for pupil, kind in notices if kind in WAYS)),
            ("news of the blocked card", Counter([blocked.pupil.id]), Counter(who for who, kind in notices if kind == "blocked")),
            ("dead letters", Counter(), Counter(letters=given_up)),
        ]
        return print_table(rows)


def in_order(passages: list[tuple[str, str]]) -> Counter:
    """Each pupil's ways, with their places among his own passages."""
    places: Counter = Counter()
    numbered: Counter = Counter()
    for pupil, way in passages:
        places[pupil] += 1
        numbered[pupil, places[pupil], way] += 1
    return numbered
