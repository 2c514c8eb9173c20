"""Plays one peak at a steady rate, whether earlier requests have been answered or not."""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import os
import random
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from pathlib import Path

from processor import Meter
from system import percentile
from table import Row

from . import plan
from .acts import Acts, Swipe
from .client import Refused, Tally
from .town import Town


@dataclass(frozen=True)
class Played:
    name: str
    #: The load is that of so many schools, spread over all schools of the city.
    schools: float
    seconds: float
    #: The part of all cores' time in which they worked, for whatever program.
    busy: float
    shares: str
    tally: Tally
    swipes: list[Swipe]

    @property
    def is_carried(self) -> bool:
        return self.busy < plan.MOST_BUSY and 100 * self.tally.failures.total() <= sum(map(len, self.tally.waits.values()))

    def row(self) -> Row:
        waits = [
            f"{kind} {len(own):,} times, p50 {percentile(own, 0.5):.0f} and p99 {percentile(own, 0.99):.0f} ms"
            for kind, own in sorted(self.tally.waits.items()) if own]
        failures = [f"FAILED {kind}, {why}: {count}" for (kind, why), count in self.tally.failures.items()]
        return Row(f"{self.name}, the load of {self.schools:g} schools", "% busy", 100 * self.busy, "", None,
                   note="; ".join([f"{self.seconds:.0f} s", self.shares, *waits, *failures]))


def _ticks() -> tuple[int, int]:
    """The machine's busy time and its whole time. What the hypervisor has taken is in neither."""
    user, nice, system, idle, waiting, interrupts, soft = map(int, Path("/proc/stat").read_text().split()[1:8])
    busy = user + nice + system + interrupts + soft
    return busy, busy + idle + waiting


async def play(town: Town, acts: Acts, peak: str, schools: float, name: str = "", goes_on: Callable[[], bool] = lambda: False) -> Played:
    """Lasts for a phase, and then as long as `goes_on` says."""
    async def attempt(act: Callable[[], Awaitable[None]]) -> None:
        with contextlib.suppress(Refused):
            await act()

    async def repeat(act: Callable[[], Awaitable[None]], rate: float) -> None:
        # Each act falls at a random moment of its own interval, so that a short phase has the assumed number of them.
        for number in itertools.count():
            await asyncio.sleep(began + (number + random.random()) / rate - time.monotonic())
            under_way.create_task(attempt(act))

    acts.client.tally = tally = Tally()
    first_swipe, meter, own, before, began = len(acts.swipes), Meter(town), time.process_time(), _ticks(), time.monotonic()
    async with asyncio.TaskGroup() as under_way:
        sources = [under_way.create_task(repeat(getattr(acts, act), rate * schools)) for act, rate in plan.PEAKS[peak].items()]
        await asyncio.sleep(plan.PHASE_SECONDS)
        while goes_on():
            await asyncio.sleep(0.5)
        seconds, after, spent = time.monotonic() - began, _ticks(), meter.spent()._asdict()
        spent["generator"] = (time.process_time() - own) * 1000
        for source in sources:
            source.cancel()
    shares = ", ".join(f"{part} {used / seconds / 10 / (os.cpu_count() or 1):.0f} %" for part, used in spent.items())
    busy = (after[0] - before[0]) / (after[1] - before[1])
    return Played(name or peak, schools, seconds, busy, shares, tally, acts.swipes[first_swipe:])
