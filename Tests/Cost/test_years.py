"""A page reads as much in a school's fourth year as in its first."""

from __future__ import annotations

import budgets
from earlier_years import add_years
from meter import Bill, Cost, Meter, psql, total
from school import Demo
from walk import Page, bills

#: A table of each service that its school fills day by day.
DAILY = ["identity.look", "ledger.charge", "canteen.sale", "access.passage", "journal.mark", "notifier.lesson_record"]


def has_grown(before: Bill, after: Bill) -> bool:
    limits = budgets.BUDGETS["years"]
    return bool(total(after).buffers > limits["factor"] * total(before).buffers + limits["small_pages"])


def growth(page: Page, before: Bill, after: Bill) -> str:
    """The page's buffers, and the statement that gained most."""
    key = max(after, key=lambda key: after[key].buffers - before.get(key, Cost()).buffers)
    return (f"{page}: {total(before).buffers} buffers -> {total(after).buffers}, "
            f"{before.get(key, Cost()).buffers} -> {after[key].buffers} ({after[key].scans}) in {key[1][:200]}")


def test_a_page_reads_little_more_with_three_earlier_years(demo: Demo, meter: Meter, alone: dict[Page, Bill]) -> None:
    counts = "select " + ", ".join(f"(select count(*) from {table})" for table in DAILY)
    first = psql(demo, f"\\connect first_year\n{counts}").split("|")
    add_years(demo, 3)
    for table, few, many in zip(DAILY, first, demo.ask(counts)[0], strict=True):
        assert int(many) > int(few), f"{table} has no earlier years"
    pages = [page for page in alone if not budgets.is_about_all_years(page)]
    later = bills(demo, meter, pages, is_plausible=lambda page, bill: not has_grown(alone[page], bill))
    grown = [growth(page, alone[page], bill) for page, bill in later.items() if has_grown(alone[page], bill)]
    assert not grown, "\n".join(grown)
