"""Every page keeps to its budget of statements, and reads no more rows when other schools are in the database."""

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
from meter import Bill, Meter, psql, total  # noqa: E402
from other_schools import add_schools  # noqa: E402
from restarts import restart  # noqa: E402
from walk import Page, Walk, bills  # noqa: E402

REST_SECONDS = 30


@pytest.fixture(scope="module")
def demo() -> Iterator[Demo]:
    folder = Path(os.environ.get("ZVONOK_RUN", tempfile.mkdtemp())) / "cost"
    installation = Installation(RELEASED / "840b9156", folder, int(os.environ.get("ZVONOK_PORTS", "18900")))
    yield installation.demo
    installation.end()


@pytest.fixture(scope="module")
def pages(demo: Demo) -> list[Page]:
    psql(demo, "vacuum analyze")
    return Walk(demo).pages()


@pytest.fixture(scope="module")
def meter(demo: Demo, pages: list[Page]) -> Meter:
    # The planner reads tables as small as these whole, though it has an index. With dear rows it plans as it would for a city.
    meter = Meter(demo, enable_seqscan="off", cpu_tuple_cost="10", cpu_index_tuple_cost="10")
    restart(demo)
    # All openings of an export that takes seconds have these in common, the more of them the busier the machine is.
    resting = meter.bill(lambda: time.sleep(REST_SECONDS), list(demo.facts["services"]))
    meter.unasked = {key for key, cost in resting.items() if cost.statements > 1}
    print("repeated while no page is open:", *(f"{service}: {text[:100]}" for service, text in sorted(meter.unasked)), sep="\n  ")
    return meter


@pytest.fixture(scope="module")
def alone(demo: Demo, meter: Meter, pages: list[Page]) -> dict[Page, Bill]:
    return bills(demo, meter, pages, is_plausible=is_within_budget)


def is_within_budget(page: Page, bill: Bill) -> bool:
    return total(bill).statements <= budgets.statements(page)


def growth(before: Bill, after: Bill) -> dict[str, str]:
    """The statements that read more rows than they did."""
    allowed = budgets.BUDGETS["rows"]["small_tables"]
    return {key[1]: f"{before[key].rows} rows ({before[key].scans}) -> {cost.rows} ({cost.scans})"
            for key, cost in after.items() if key in before and cost.rows > before[key].rows + allowed}


def test_the_walk_reaches_the_pages_of_all_services(alone: dict[Page, Bill]) -> None:
    asking = {page.route for page, bill in alone.items() if total(bill).rows > 0}
    assert len(asking) > 200
    assert len({route.split("/")[1] for route in asking}) == 6
    assert not budgets.excepted_routes() - {page.route for page in alone}, "budgets.toml names what is no page"


def test_a_page_keeps_to_its_budget_of_statements(alone: dict[Page, Bill]) -> None:
    over = []
    for page, bill in alone.items():
        if not is_within_budget(page, bill):
            (_, text), cost = max(bill.items(), key=lambda item: item[1].statements)
            over.append(f"{page}: {total(bill).statements} of {budgets.statements(page)}, {cost.statements} times {text[:120]}")
    assert not over, "\n".join(over)


def test_a_page_reads_no_more_rows_beside_three_other_schools(demo: Demo, meter: Meter, alone: dict[Page, Bill]) -> None:
    add_schools(demo, 3)
    assert demo.ask("select count(*) = 4 * count(*) filter (where substr(id::text, 15, 1) = '0') from journal.lesson") == [["t"]]
    pages = [page for page in alone if not budgets.may_grow(page)]
    among = bills(demo, meter, pages, is_plausible=lambda page, bill: is_within_budget(page, bill) and not growth(alone[page], bill))
    grown = {text: f"{page}: {rows}" for page, bill in among.items() for text, rows in growth(alone[page], bill).items()}
    assert not grown, "\n".join(f"{where}: {text[:300]}" for text, where in grown.items())
    assert not [str(page) for page, bill in among.items() if not is_within_budget(page, bill)]
