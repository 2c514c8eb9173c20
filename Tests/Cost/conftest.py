"""One school for all tests, its pages, and what they cost while it is alone and in its first year."""

from __future__ import annotations

import os
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

RELEASED = Path(__file__).resolve().parents[1] / "Released"
sys.path.append(str(RELEASED))

from installation import Demo, Installation  # noqa: E402

# isort: split
import budgets  # noqa: E402
from earlier_years import keep_first_year  # noqa: E402
from meter import Bill, Meter, psql  # noqa: E402
from walk import Page, Walk, bills  # noqa: E402

REST_SECONDS = 30


@pytest.fixture(scope="session")
def demo() -> Iterator[Demo]:
    folder = Path(os.environ.get("ZVONOK_RUN", tempfile.mkdtemp())) / "cost"
    # All openings of a page must fall on one day, also on a busy machine.
    installation = Installation(RELEASED / "840b9156", folder, int(os.environ.get("ZVONOK_PORTS", "18900")), begins="22:15")
    yield installation.demo
    installation.end()


@pytest.fixture(scope="session")
def pages(demo: Demo) -> list[Page]:
    psql(demo, "vacuum analyze")
    return Walk(demo).pages()


@pytest.fixture(scope="session")
def meter(demo: Demo, pages: list[Page]) -> Meter:
    # The planner reads tables as small as these whole, though it has an index. With dear rows it plans as it would for a city.
    # A Memoize node hides repeated lookups of one row, and the planner adds or drops it with the statistics. Every lookup is counted.
    meter = Meter(demo, enable_seqscan="off", enable_memoize="off", cpu_tuple_cost="10", cpu_index_tuple_cost="10")
    keep_first_year(demo)
    # All openings of an export that takes seconds have these in common, the more of them the busier the machine is.
    resting = meter.bill(lambda: time.sleep(REST_SECONDS), list(demo.facts["services"]))
    meter.unasked = {key for key, cost in resting.items() if cost.statements > 1}
    print("repeated while no page is open:", *(f"{service}: {text[:100]}" for service, text in sorted(meter.unasked)), sep="\n  ")
    return meter


@pytest.fixture(scope="session")
def alone(demo: Demo, meter: Meter, pages: list[Page]) -> dict[Page, Bill]:
    return bills(demo, meter, pages, is_plausible=budgets.is_kept)
