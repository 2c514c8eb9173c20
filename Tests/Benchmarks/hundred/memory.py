"""The memory of the installation's processes. Nothing limits it: the peaks are compared with the limits that setup writes.

The kernel's file cache is not counted. Journal's memory by years is its peak after a fresh start, every job, and a gradebook and a diary of
each school, before and after the four earlier years are added.
"""

from __future__ import annotations

import asyncio
import collections
import contextlib
import re
import threading
from collections.abc import Iterator
from pathlib import Path

from system import SERVICES
from table import Row

# isort: split
from zvonok_tools.setup import sizes

from . import plan
from .acts import acting
from .cast import Cast, Lesson
from .town import Town

GOAL = 400
GROWTH = 1.2


def megabytes(pid: int, field: str) -> float:
    found = re.search(rf"{field}:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())
    return int(found[1]) / 1024 if found else 0


def of_family(pid: int) -> float:
    """A server and its workers: each one's own memory, and once what they share."""
    own, shared = 0.0, 0.0
    for member in [pid, *map(int, Path(f"/proc/{pid}/task/{pid}/children").read_text().split())]:
        with contextlib.suppress(OSError):
            own += megabytes(member, "RssAnon")
            shared = max(shared, megabytes(member, "RssShmem"))
    return own + shared


class Peaks:
    """A service's and the broker's peak is the kernel's own count. PostgreSQL and nginx are read every second."""

    def __init__(self, town: Town, steps: list[str]) -> None:
        self.town, self.steps = town, steps
        #: Each with the step in which it was reached.
        self.peaks: dict[str, tuple[float, str]] = collections.defaultdict(lambda: (0, ""))

    @contextlib.contextmanager
    def watched(self) -> Iterator[None]:
        def watch() -> None:
            while not ended.wait(1):
                self._read()

        ended = threading.Event()
        threading.Thread(target=watch, daemon=True).start()
        try:
            yield
        finally:
            ended.set()

    def _read(self) -> None:
        for name in [*SERVICES, "postgres", "proxy", "rabbitmq"]:
            # A process may be down.
            with contextlib.suppress(OSError, ValueError, IndexError):
                pid = self.town.pid(name)
                size = of_family(pid) if name in ("postgres", "proxy") else megabytes(pid, "VmHWM")
                if size > self.peaks[name][0]:
                    self.peaks[name] = (size, self.steps[-1])

    def __str__(self) -> str:
        return ", ".join(f"{name} {size:.0f}" for name, (size, _) in list(self.peaks.items()))

    def rows(self) -> Iterator[Row]:
        for name in SERVICES:
            size, step = self.peaks[name]
            limit = int(sizes.of_service(name, plan.FULL_SIZE)["MemoryMax"].removesuffix("M"))
            yield Row(f"peak memory of {name.capitalize()}", "MB", size, f"under {GOAL} MB", size < GOAL if size else None,
                      "its limit", limit, f"in the step «{step}»" + "; systemd would have killed it" * (size > limit))
        for name, title in (("postgres", "PostgreSQL, with its shared buffers"), ("rabbitmq", "the broker"), ("proxy", "nginx")):
            yield Row(f"peak memory of {title}", "MB", self.peaks[name][0], "", None)


def journal_by_years(town: Town) -> Iterator[Row]:
    """Adds the four earlier years, which the later steps keep."""
    async def open_gradebooks() -> None:
        async with acting(town, cast) as acts:
            for lesson in lessons.values():
                await acts.gradebook(lesson)
                await acts.diary(lesson.pupils[0], lesson.pupils[0])

    def measured() -> float:
        if jobs := town.await_jobs(180, ["journal"]):
            raise TimeoutError(f"jobs have not ended: {'; '.join(jobs)}")
        asyncio.run(open_gradebooks())
        return megabytes(town.pid("journal"), "VmHWM")

    try:
        cast = Cast(town)
        lessons: dict[str, Lesson] = {lesson.school: lesson for lesson in cast.lessons}
        with town.stopped(["journal"]):
            pass
        one = measured()
        plan.say(f"Journal takes {one:.0f} MB with one year")
    finally:
        with town.stopped(["journal"]):
            town.script("earlier_years.sql", "substitutions.sql", newest=1, oldest=4)
    five = measured()
    counts = town.rows("select (select count(*) from journal.timetable_line), (select count(*) from journal.lesson_change)")[0]
    yield Row("Journal's memory with five years", "MB", five, f"{GROWTH} times that with one", five <= GROWTH * one, "one year", one,
              "{:,} lines of timetables and {:,} substitutions".format(*counts))
