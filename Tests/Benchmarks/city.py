"""Whether pages and background rounds cost more with nine other schools in the database. It counts buffers and times nothing."""

from __future__ import annotations

import sys
import time

from context import Context
from installations import DemoSchool
from system import ROOT, SERVICES, System
from table import Row

sys.path.append(str(ROOT / "Tests" / "Cost"))

import budgets  # noqa: E402
from meter import Bill, Cost, Meter, psql, total  # noqa: E402
from other_schools import add_schools  # noqa: E402
from restarts import restart  # noqa: E402
from walk import FAMILY, Page, Walk, bills  # noqa: E402

SCHOOLS = 10
#: Buffers that a page may gain: indexes get deeper, and a school's entries in them lie among the others'.
GAIN = 1000
REST_SECONDS = 60


def city(context: Context) -> list[Row]:
    """The demo school alone, and among nine copies of itself."""
    system = DemoSchool.running(context)
    demo = system.demo
    pages = Walk(demo).pages()
    psql(demo, "vacuum analyze")
    meter = Meter(demo)

    def measured() -> tuple[Bill, Bill, dict[Page, Bill]]:
        system.quiet()
        start = meter.bill(lambda: restart(demo), SERVICES)
        rest = meter.bill(lambda: time.sleep(REST_SECONDS), SERVICES)
        # After five runs the server may settle on one plan for a statement, as it does in a busy installation.
        return start, rest, bills(demo, meter, pages, warming=4)

    try:
        one = measured()
        add_schools(demo, SCHOOLS - 1)
        ten = measured()
    finally:
        meter.close()
        # Whatever is measured next begins with one school.
        System.stop()
    return [
        *of_pages(one[2], ten[2]), of_rounds("every round once", one[0], ten[0]), of_rounds(f"{REST_SECONDS} s at rest", one[1], ten[1])]


def of_pages(one: dict[Page, Bill], ten: dict[Page, Bill]) -> list[Row]:
    buffers = {page: (total(one[page]).buffers, total(ten[page]).buffers) for page in one}
    gaining = sorted((page for page, (few, many) in buffers.items() if many - few > GAIN), key=lambda page: -buffers[page][1])
    unexpected = {page.route for page in gaining if not budgets.may_gain_buffers(page)}
    statements = {page: total(bill).statements for page, bill in ten.items() if page.who in FAMILY}
    over = {page.route for page, count in statements.items() if count > budgets.BUDGETS["statements"]["family"]}
    return [
        Row(f"of {len({page.route for page in one})} pages, those that gain over {GAIN:,} buffers", "pages", len(unexpected), "0",
            not unexpected, note="; ".join(f"{page}: {buffers[page][0]:,} to {buffers[page][1]:,}" for page in gaining)),
        Row("all pages once, ten schools", "buffers", sum(many for _, many in buffers.values()), "", None,
            "one school", sum(few for few, _ in buffers.values())),
        Row("a family's pages with over 15 statements", "pages", len(over), "0", not over,
            note="; ".join(f"{page}: {count}" for page, count in statements.items() if page.route in over)),
    ]


def of_rounds(name: str, one: Bill, ten: Bill) -> Row:
    """Each statement may grow with the number of schools, and by as much as a page besides."""
    faster = [f"{service}, {before.buffers:,} to {cost.buffers:,}: {text[:80]}" for (service, text), cost in ten.items()
              if cost.buffers > SCHOOLS * (before := one.get((service, text), Cost())).buffers + GAIN]
    return Row(f"{name}, ten schools", "buffers", total(ten).buffers, "no statement over 10 times", not faster,
               "one school", total(one).buffers, "; ".join(faster))


def benchmarks() -> dict:
    """By name."""
    return {"city": city}
