"""Counts the buffers that each hot operation reads, in all services, as `Tests/Cost` does for pages.

Each operation runs three times in the demo school alone, and three times in one of its copies in the city.
"""

from __future__ import annotations

import asyncio
import functools
import sys
import time
from collections.abc import Awaitable, Callable, Iterator

from processor import AFTERMATH
from system import ROOT, SERVICES
from table import Row

from .acts import Acts, acting
from .cast import Cast
from .town import Town

sys.path.append(str(ROOT / "Tests" / "Cost"))

from meter import Bill, Cost, Meter, common, total  # noqa: E402

Bills = dict[str, Bill]
#: After five runs on a connection, PostgreSQL may settle on one plan for a statement.
WARMING = 12
COUNTS = 3
GROWTH = 3
#: These end with their events' consumers.
PUBLISHING = ("a column of marks", "a sale", "a swipe")


def operations(acts: Acts) -> dict[str, Callable[[], Awaitable[object]]]:
    reader = next(one for one in acts.cast.guardians if len(one.children) == 2)

    async def column() -> None:
        lesson = next(acts.cast.unwritten)
        await acts.gradebook(lesson)
        await acts.column(lesson)

    return {
        "a token's renewal": lambda: acts.client.renew(reader.id), "the home page": lambda: acts.home(reader.id),
        "a diary": lambda: acts.diary(reader.id, reader.children[0]), "a report card": lambda: acts.results(reader.id, reader.children[0]),
        "a gradebook": lambda: acts.gradebook(acts.cast.lessons[0]), **dict(zip(PUBLISHING, (column, acts.sale, acts.swipe), strict=True))}


async def count(town: Town, school: str) -> Bills:
    """Only the statements that all counts of an operation share belong to it; the others are jobs'."""
    def perform(operation: Callable[[], Awaitable[object]], pause: float) -> None:
        async def performed() -> None:
            await operation()

        asyncio.run_coroutine_threadsafe(performed(), loop).result()
        time.sleep(pause)

    loop, bills = asyncio.get_running_loop(), {}
    async with acting(town, Cast(town, school)) as acts:
        for name, operation in (known := operations(acts)).items():
            for _ in range(COUNTS if name == PUBLISHING[0] else WARMING):
                await operation()
        # A function's buffers are among those of the statement that calls it.
        meter = Meter(town.demo, **{"auto_explain.log_nested_statements": "off"})
        try:
            await asyncio.sleep(AFTERMATH)
            resting = await asyncio.to_thread(meter.bill, lambda: time.sleep(2 * AFTERMATH), SERVICES)
            meter.unasked = {key for key, cost in resting.items() if cost.statements > 1}
            for name, operation in known.items():
                work = functools.partial(perform, operation, AFTERMATH if name in PUBLISHING else 0.02)
                bills[name] = functools.reduce(common, [await asyncio.to_thread(meter.bill, work, SERVICES) for _ in range(COUNTS)])
        finally:
            meter.close()
    return bills


def rows(alone: Bills, among_others: Bills) -> Iterator[Row]:
    for name, bill in among_others.items():
        few, many = total(alone[name]).buffers, total(bill).buffers
        gains = sorted((cost.buffers - alone[name].get(key, Cost()).buffers, key) for key, cost in bill.items())
        note = "; ".join(f"{service} +{gain:,} in «{text[:90]}»" for gain, (service, text) in gains[:-4:-1]) if many > GROWTH * few else ""
        yield Row(f"buffers of {name}", "", many, f"{GROWTH} times one school's", many <= GROWTH * few if few and many else None,
                  "one school", few, note)
