"""Readings of two gates into passages, as fast as the broker takes them, at a school of 3,000.

Access processes one batch at a time, to keep the swipes in order. The broker writes each swipe to one quorum queue and its event to three.
With 0.7.0 on a 2 GHz Xeon, `perf record -a` gave a live swipe 0.53 ms in the broker, 0.24 ms in Access and 0.23 ms in the database.
"""

from __future__ import annotations

import datetime
import json
import statistics
import time
from collections.abc import Iterator
from typing import NamedTuple

from context import Context
from installations import EmptySystem
from system import System
from table import Row
from turnstiles import CARDS as PUPILS
from turnstiles import large_school

from entrance import Entrance  # isort: skip  (turnstiles has made it known)

#: How often each pupil passes in one measurement, and the time between two of his passages.
TURNS, PAUSE = 10, datetime.timedelta(minutes=30)


class Rates(NamedTuple):
    """Readings a second, one figure for each round."""

    live: list[float]
    backlog: list[float]


class Gates:
    def __init__(self, system: System) -> None:
        self.system = system
        self.school = large_school(system)
        entrance = Entrance(system.demo, self.school.name, self.school.zone)
        self.names = [entrance.amqp(keeps_list=False).name for _ in range(2)]
        entrance.close()
        system.quiet()

    def rate(self, start: datetime.datetime, turns: int = TURNS) -> float:
        """Readings a second, from the first one sent to the last event published."""
        system, lines = self.system, list(self._lines(start, turns))
        taken = "select coalesce(max(id), 0) from access.raw_reading"
        goal, passages = system.number(taken) + len(lines), system.number("select count(*) from access.passage")
        sender, end = system.shoot("school.edge", lines, 0), time.time() + 300
        is_done = f"select ({taken}) >= {goal} and not exists (select from access.outbox)"
        while system.console.ask(is_done).strip() != "t":
            if time.time() > end:
                raise RuntimeError(f"{len(lines)} readings are not done after five minutes")
            time.sleep(0.15)
        seconds = time.time() - json.loads(sender.communicate()[0])["first"]
        if (recorded := system.number("select count(*) from access.passage") - passages) != len(lines):
            raise RuntimeError(f"{len(lines)} readings became {recorded} passages")
        return len(lines) / seconds

    def _lines(self, start: datetime.datetime, turns: int) -> Iterator[str]:
        """One reading in a message."""
        boot, now = int(start.timestamp()), datetime.datetime.now(datetime.UTC).isoformat(timespec="milliseconds")
        for index in range(turns * PUPILS):
            turn, place = divmod(index, PUPILS)
            at = start + PAUSE * turn + datetime.timedelta(seconds=place // 5)
            reading = {
                "seq": index, "at": at.isoformat(timespec="seconds"), "card": f"{self.school.pupils[place].card:010d}",
                "direction": "out" if turn % 2 else "in"}
            body = json.dumps({"boot": boot, "sentAt": now, "readings": [reading]})
            yield f"device.{self.names[index % 2]}.reading\t-\t{body}"


def rates(system: System, rounds: int) -> Rates:
    """Live readings are each pupil's latest. A backlog is of the day before them, so later passages are known."""
    gates, found = Gates(system), Rates([], [])
    first = datetime.datetime.now(datetime.UTC) - datetime.timedelta(days=2 * rounds + 2)
    with system.alone("access", waits=False):
        gates.rate(first, turns=2)
        for number in range(rounds):
            found.live.append(gates.rate(first + datetime.timedelta(days=2 * number + 2)))
            found.backlog.append(gates.rate(first + datetime.timedelta(days=2 * number + 1)))
    return found


def passages(context: Context) -> list[Row]:
    try:
        ours = rates(EmptySystem.running(context), context.rounds)
    finally:
        # The other services would need minutes for the events that wait for them.
        System.stop()
    note = f"{TURNS * PUPILS:,} readings over AMQP, to the last published event; who hears of them stands still"
    names = ["passages of live readings", "passages of a backlog"]
    return [Row(name, "/s", statistics.median(one), "", None, note=note) for name, one in zip(names, ours, strict=True)]


def benchmarks() -> dict:
    """By name."""
    return {"passages": passages}
