"""What Journal's most used pages cost, and a teacher's column of marks.

Statements are counted with `log_statement`, without `begin`, `commit`, `rollback` and `set`. A column is typed in Chromium with a warm
cache, and costs the processor time of each request and of the 1.2 s after it.
"""

from __future__ import annotations

import re
import time
import urllib.parse
from pathlib import Path
from typing import NamedTuple

from browser import DESK, browser
from comparison import Comparison, Figure, Figures
from context import scaled
from installations import SavedSchool
from processor import Meter, Time, around_requests, idle_second, median
from system import SERVICES

RATE, SECONDS, WARMING = 10, scaled(5), scaled(40)
#: The first lesson of the saved day in the class of the demo family's younger child.
SUBJECT = "Математика"
STATEMENT = re.compile(r" journal LOG:  (?:statement|execute [^:]*): +(?!begin|commit|rollback|set )\S", re.IGNORECASE)


class Page(NamedTuple):
    name: str
    who: str
    address: str
    has_goal: bool = False

    def path(self, system: SavedSchool) -> str:
        return self.address.format_map(
            {"child": system.child, "class": system.school_class, "day": system.demo.today, "subject": urllib.parse.quote(SUBJECT)})


GRADEBOOK = Page("a gradebook", "class-teacher", "/journal/classes/{class}/gradebook?subject={subject}&day={day}", has_goal=True)
DIARY = Page("a diary", "guardian", "/journal/children/{child}/diary")
REPORT_CARD = Page("a report card", "guardian", "/journal/children/{child}/results")
PAGES = [
    GRADEBOOK, Page("a keypad", "class-teacher", "/journal/classes/{class}/lessons/{day}/1/keypad", has_goal=True), DIARY, REPORT_CARD,
    Page("a register", "deputyHead", "/journal/classes/{class}/register?subject={subject}"),
    Page("a class report", "deputyHead", "/journal/classes/{class}/report?part=1"),
]
QUICK_COLUMN, SLOW_COLUMN = "a column, three marks a second", "a column, one mark a second"


@Comparison
def drawing(system: SavedSchool, rounds: int) -> Figures:
    """Somebody opens one address again and again, slower than the machine could answer."""
    figures, idle = {}, median(idle_second(system, ["journal"], 1) for _ in range(3))
    for page in PAGES:
        request = (page.path(system), system.cookies(system.demo.signed_in(page.who)), None)
        _open(system, request, 4 * RATE, WARMING)
        times = []
        for _ in range(rounds * SECONDS):
            meter = Meter(system, ["journal"])
            _open(system, request, RATE, RATE)
            times.append(meter.spent(idle).per(RATE))
        figures[page.name] = Figure.of(median(times), 0.6 if page.has_goal else None)
        if page.has_goal:
            figures[f"statements of {page.name}"] = Figure(_statements(system, request), "", most=8)
    return figures


def _open(system: SavedSchool, request: tuple[str, str, None], rate: int, count: int) -> None:
    visits = system.visit(rate, count / rate, lambda _: request, SUBJECT, warm=0)
    if wrong := [one for one in visits if one.status != 200 or not one.told]:
        raise RuntimeError(f"{len(wrong)} pages of {request[0]} failed, the first: {wrong[0]}")


def _statements(system: SavedSchool, request: tuple[str, str, None]) -> int:
    """The fewest of five requests, because scheduled jobs write to the same log."""
    counts = []
    system.ask("alter system set log_statement = 'all'")
    try:
        system.ask("select pg_reload_conf(), pg_sleep(0.5)")
        with open(Path(system.demo.facts["folders"]["logs"]) / "postgres.log", errors="replace") as log:
            for _ in range(5):
                log.read()
                _open(system, request, 1000, 1)
                counts.append(len(STATEMENT.findall(log.read())))
    finally:
        system.ask("alter system reset log_statement")
        system.ask("select pg_reload_conf()")
    if not min(counts):
        raise RuntimeError("PostgreSQL logged no statement")
    return min(counts)


@Comparison
def column(system: SavedSchool, rounds: int) -> Figures:
    """The requests that save a whole column of new marks, with the consumers of their events."""
    stored = (
        "select count(*) from journal.mark m join journal.lesson l on l.id = m.lesson_id"
        f" where l.class_id = '{system.school_class}' and l.day = '{system.demo.today}' and l.subject = '{SUBJECT}' and not m.ended")
    figures, idle = {}, median(idle_second(system, SERVICES, 1) for _ in range(5))
    with browser(system, DESK) as tab:
        def fill(pause: float) -> tuple[Time, str]:
            tab("set_cookies", system.cookies(system.demo.signed_in(GRADEBOOK.who)))
            tab("open", GRADEBOOK.path(system))
            marks = ("543" * 20)[:tab("clear_column")]
            if system.number(stored) or not marks:
                raise RuntimeError("the column was not emptied")
            time.sleep(1.2)
            spent, requests = around_requests(system, idle, lambda: tab("type_column", marks, pause))
            if (count := system.number(stored)) != len(marks):
                raise RuntimeError(f"{count} of {len(marks)} marks are stored")
            return spent, f"{len(marks)} marks in {requests} requests"

        for _ in range(scaled(3)):
            fill(0.05)
        for name, pause, count, goal in [(QUICK_COLUMN, 1 / 3, scaled(5), 2), (SLOW_COLUMN, 1, 1, None)]:
            times, notes = zip(*(fill(pause) for _ in range(rounds * count)), strict=True)
            figure = Figure.of(median(times), goal)
            figures[name] = figure._replace(note=f"{notes[-1]}; {figure.note}")
    return figures


def benchmarks() -> dict:
    """By name."""
    return {"drawing": drawing, "column": column}
