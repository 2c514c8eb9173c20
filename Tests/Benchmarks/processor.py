"""Reads the processor time of an installation from the kernel, without asking anything of the installation itself."""

from __future__ import annotations

import contextlib
import itertools
import statistics
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from system import System

#: Seconds after a response within which its events are consumed and deleted from the outbox.
AFTERMATH = 1.2


class Time(NamedTuple):
    """Milliseconds of processor time."""

    services: float
    database: float
    broker: float
    proxy: float

    @property
    def behind_proxy(self) -> float:
        return self.services + self.database + self.broker

    def per(self, count: float) -> Time:
        return Time(*(part / count for part in self))

    def __str__(self) -> str:
        parts = ", ".join(f"{name} {part:.1f}" for name, part in zip(self._fields[:-1], self, strict=False) if part)
        return f"{parts}; the proxy adds {self.proxy:.1f}"


def median(times: Iterable[Time]) -> Time:
    return Time(*map(statistics.median, zip(*times, strict=True)))


class Meter:
    """Counts from its creation: everything, or the named services with their database sessions and the proxy."""

    def __init__(self, system: System, services: list[str] | None = None) -> None:
        self.system, self.services = system, services
        self.began, self.before = time.monotonic(), self._read()

    def spent(self, idle: Time | None = None) -> Time:
        """`idle` is subtracted for each second that has passed."""
        seconds = time.monotonic() - self.began
        return Time(*(
            sum(total - was.get(pid, 0) for pid, total in now.items()) - rest * seconds
            for was, now, rest in zip(self.before, self._read(), idle or (0, 0, 0, 0), strict=True)))

    def _read(self) -> list[dict[int, float]]:
        system = self.system
        services = [system.pid(name) for name in self.services or system.demo.facts["services"]]
        sessions = tuple(f"postgres: {name} " for name in self.services) if self.services else ("",)
        broker = [] if self.services else [int(Path(system.demo.facts["brokerPid"]).read_text())]
        return [_used(services), _used(_family(system.pid("postgres")), sessions), _used(broker), _used(_family(system.pid("proxy")))]


def idle_second(system: System, services: list[str] | None = None, seconds: float = 5) -> Time:
    """What a second at rest costs. The broker gathers its statistics every five seconds."""
    meter = Meter(system, services)
    time.sleep(seconds)
    return meter.spent().per(seconds)


def around_requests(system: System, idle: Time, work: Callable[[], list[tuple[float, float]]]) -> tuple[Time, int]:
    """What a few requests in a long stretch of time cost, and their number. `work` returns when each began and ended.

    The pauses between them are left out, because the scheduled jobs of half a minute can cost more than the requests. So is the
    broker, whose use at rest varies by more than it spends on them.
    """
    def sample() -> None:
        samples.append((time.time(), meter.spent(idle)))
        time.sleep(0.05)

    meter, samples = Meter(system, list(system.demo.facts["services"])), []
    sample()
    with ThreadPoolExecutor(1) as pool:
        working = pool.submit(work)
        while not working.done():
            sample()
    spans = [(began, ended + AFTERMATH) for began, ended in working.result()]
    if not spans or not all(samples[0][0] < began < time.time() for began, _ in spans):
        raise RuntimeError(f"the requests are not within the measurement: {spans}")
    while samples[-1][0] < max(ended for _, ended in spans):
        sample()
    steps = [
        [now - was for was, now in zip(before, after, strict=True)] for (start, before), (end, after) in itertools.pairwise(samples)
        if any(began < end and start < ended for began, ended in spans)]
    return Time(*map(sum, zip(*steps, strict=True))), len(spans)


def _family(pid: int) -> list[int]:
    return [pid, *map(int, Path(f"/proc/{pid}/task/{pid}/children").read_text().split())]


def _used(pids: list[int], titles: tuple[str, ...] = ("",)) -> dict[int, float]:
    """The time so far of each running process whose title begins with one of `titles`, including its ended threads."""
    found = {}
    for pid in pids:
        with contextlib.suppress(OSError):
            if Path(f"/proc/{pid}/cmdline").read_text(errors="replace").startswith(titles):
                # The number that clock_getcpuclockid(3) gives.
                found[pid] = time.clock_gettime_ns(~pid << 3 | 2) / 1e6
    return found
