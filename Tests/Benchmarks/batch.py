"""One school's swipes on their way to the feed, while a turnstile of another school sends the largest batch that Access allows.

The swipes come at the rate of `morning`, first without the batch and then for as long as Access records it. The batch holds 40 days of
1,250 pupils. The installation is new, so the peak of Access's memory is that of this work.
"""

from __future__ import annotations

import random
import re
import time
from collections.abc import Callable
from pathlib import Path

from context import Context, scaled
from installations import EmptySystem, Holder
from morning import PAUSE, RATE, feed_delays, swipe
from system import Console, percentile
from table import Row
from turnstiles import Entrance, LargeSchool

# isort: split
from chaos import Chaos
from long_batches import DAYS, MOST_READINGS, batch, earlier_days, send
from stack.servers import wait_until

READINGS = scaled(MOST_READINGS, 1000)
#: The pupils of the other school, who pass once in a turn, and the turns without the batch and at most with it.
PUPILS, QUIET_TURNS, MOST_TURNS = 250, 4, 120
MOST_MEGABYTES = 200


class TimedSystem(EmptySystem):
    """Its database notes when each transaction commits."""

    def start(self) -> None:
        super().start()
        self.demo.ask("alter system set track_commit_timestamp = on")
        Chaos(self.demo).kill("postgres")
        time.sleep(1)
        wait_until("the database is back", 120, self._is_tracking)
        self.console = Console(self.demo.facts["postgres"])

    def _is_tracking(self) -> bool:
        try:
            return self.demo.gather("create temporary table nothing (one int)", "nothing", [], "show track_commit_timestamp") == [["on"]]
        except SystemExit:
            return False


def long_batch(context: Context) -> list[Row]:
    system, chance = TimedSystem.running(context), random.Random(1)
    large, other = LargeSchool(system.demo, -(-READINGS // (2 * DAYS)), chance), LargeSchool(system.demo, PUPILS, chance)
    sender = Entrance(system.demo, large.name, large.zone).amqp()
    gates = [Entrance(system.demo, other.name, other.zone).amqp(keeps_list=False).name]
    holders = [Holder(pupil.id, f"{pupil.card:010d}") for pupil in other.pupils]
    start = int(time.time()) - PAUSE * (1 + QUIET_TURNS + MOST_TURNS)
    swipe(system, holders, gates, start, range(1))
    system.settle()
    sent = swipe(system, holders, gates, start, range(1, 1 + QUIET_TURNS))
    system.finish()
    without = feed_delays(system, sent)

    send(sender, batch(earlier_days(large, READINGS), READINGS, large))
    began, sent = time.monotonic(), []
    for turn in range(1 + QUIET_TURNS, 1 + QUIET_TURNS + MOST_TURNS):
        sent += swipe(system, holders, gates, start, range(turn, turn + 1))
        if not system.number("select count(*) from access.waiting_batch"):
            break
    wait_until("the batch is recorded", 1800, lambda: not system.number("select count(*) from access.waiting_batch"))
    seconds = time.monotonic() - began
    system.quiet(1800)
    if (recorded := system.number(f"select count(*) from access.passage where school_id = '{large.id}'")) != READINGS:
        raise RuntimeError(f"{READINGS} readings became {recorded} passages")
    during = feed_delays(system, sent)
    megabytes = int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{system.pid('access')}/status").read_text())[0]) / 1024

    def delay(name: str, part: float) -> Row:
        ours, beside = percentile(during, part), percentile(without, part)
        return Row(
            f"another school's swipe into the feed during the batch, {name}", "ms", ours, "at most twice", ours <= 2 * beside,
            "without the batch", beside, f"{len(during):,} swipes at {RATE} a second; the slowest took {max(during):.0f} ms")

    return [
        delay("p50", 0.5), delay("p99", 0.99), Row(f"recording a batch of {READINGS:,} readings", "s", seconds, "", None),
        Row("peak memory of Access", "MB", megabytes, f"under {MOST_MEGABYTES} MB", megabytes < MOST_MEGABYTES)]


def benchmarks() -> dict[str, Callable[[Context], list[Row]]]:
    return {"batch": long_batch}
