"""Restores Journal from the day's backup with `deploy/restore`, and waits for all services to catch up.

They have caught up when no service lacks states, and the outboxes and queues are empty. There is no load meanwhile. If the backup is
younger than ten minutes, the clock is moved forward.
"""

from __future__ import annotations

import asyncio
import datetime
import time
from collections.abc import Callable, Iterator

from system import SERVICES
from table import Row

# isort: split
from stack import services
from stack.supervisor import is_alive

from . import clock, plan
from .acts import acting
from .cast import Cast, schools
from .client import Refused
from .town import Town, wait_for

AGE = datetime.timedelta(minutes=10)
GOAL = 300
#: Seconds that the trial needs after this step.
RESERVE = 120
FETCHED = "select " + " + ".join(f"(select coalesce(sum(sent), 0) from {name}.needed_state)" for name in SERVICES)


def restore_journal(town: Town) -> Iterator[Row]:
    async def is_serving() -> bool:
        async with acting(town, cast) as acts:
            try:
                await acts.diary(reader.id, reader.children[0])
            except Refused:
                return False
        return True

    cast = Cast(town, schools(town)[0][0])
    reader = next(cast.guardians)
    dump = max((town.folder / "backups" / "journal").glob("journal-*.dump"))
    made = datetime.datetime.strptime(dump.stem, "journal-%Y%m%dT%H%M%S%z")
    clock.move_to(max(clock.now(), made + AGE))
    age, former, began = (clock.now() - made).total_seconds() / 60, town.pid("journal"), time.monotonic()
    with town.tool("restore", "journal") as tool:
        try:
            wait_for(lambda: is_alive(town.layout.pids / "journal") not in (None, former) or tool.poll() is not None, 4 * GOAL)
            if town.pid("journal") == former or not wait_for(lambda: asyncio.run(is_serving()), GOAL):
                raise RuntimeError(f"Journal does not serve {time.monotonic() - began:.0f} s after the restore began")
            seconds = time.monotonic() - began
            yield Row("Journal serves after its restore", "s", seconds, "within five minutes", seconds <= GOAL,
                      note=f"from the command's start to a diary, with a backup that is {age:.0f} minutes old")
            yield _caught_up(town, began, lambda: tool.poll() is not None)
            if tool.poll():
                raise RuntimeError(f"the restore ended with {tool.returncode}")
        finally:
            tool.terminate()


def _caught_up(town: Town, began: float, has_tool_ended: Callable[[], bool]) -> Row:
    def lags() -> list[str]:
        return [f"{name} {detail}" for name in SERVICES if (detail := services.lag(services.readiness(town.layout, name)))]

    end, calm, shown = time.monotonic() + max(60, plan.SECONDS - RESERVE - plan.elapsed()), 0, time.monotonic()
    # The others learn of Journal's new epoch a little after it serves.
    while calm < 3 and time.monotonic() < end:
        time.sleep(3)
        calm = calm + 1 if has_tool_ended() and not lags() and town.backlog() <= 20 else 0
        if time.monotonic() - shown > 30:
            shown = time.monotonic()
            plan.say(f"{town.number(FETCHED):,} states are fetched; {'; '.join(lags())}")
    seconds, fetched = time.monotonic() - began, f"{town.number(FETCHED):,} states are fetched"
    if calm < 3:
        return Row("catching up had NOT ended when the trial's time was over, after", "s", seconds, "it ends", None,
                   note="; ".join([fetched, *lags()]))
    return Row("catching up ends", "s", seconds, "it ends", True, note=f"from the command's start; {fetched}")
