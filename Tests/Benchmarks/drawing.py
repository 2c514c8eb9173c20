"""What a page costs: the processor time of its services and of their sessions of PostgreSQL, on the running system.

`ZVONOK_BENCH_BEFORE` names a folder with the programs of an earlier version. The school is then made and measured with those,
upgraded, and measured again.
"""

from __future__ import annotations

import dataclasses
import html
import os
import re
import statistics
import subprocess
import sys
import urllib.parse
from pathlib import Path
from typing import NamedTuple

from context import Context
from system import ROOT, System
from table import Row

RATE, SECONDS, WARMING = 10, 6, 20


class Page(NamedTuple):
    name: str
    who: str
    address: str
    #: Milliseconds of processor time that it may take.
    goal: float


class Time(NamedTuple):
    """Milliseconds of processor time."""

    services: float
    database: float


PAGES = [
    Page("a child's marks", "guardian", "/journal/children/{child}/results", 51 / 4),
    Page("home with its fragments", "guardian-of-one", "/notifier/home", 84 / 4),
    Page("a diary", "guardian", "/journal/children/{child}/diary", 15 / 2),
    Page("a gradebook", "deputyHead", "/journal/classes/{class}/register?subject={subject}", 23 / 2),
]


def used(pids: list[int]) -> dict[int, float]:
    """The processor time of each process so far, in milliseconds, from its threads' accounts with the scheduler."""
    return {pid: sum(int(file.read_text().split()[0]) for file in Path(f"/proc/{pid}/task").glob("*/schedstat")) / 1e6 for pid in pids}


def addresses_of(system: System, page: Page) -> list[str]:
    """The page, and the fragments that its script asks for."""
    demo = system.demo
    child, school_class, subject = demo.ask(
        "select p.id, p.class_id, (select mode() within group (order by subject) from journal.lesson where class_id = p.class_id)"
        f" from journal.directory_pupil p where p.roster_number = '{demo.facts['family'][0]}'")[0]
    address = page.address.format_map({"child": child, "class": school_class, "subject": urllib.parse.quote(subject)})
    _, text = demo.request(demo.signed_in(page.who), address, headers={"Accept": "text/html"})
    return [address, *map(html.unescape, re.findall(r'data-fragment="([^"]+)"', text))]


def time_of(system: System, who: str, address: str) -> Time:
    """Somebody opens one address again and again, slower than the machine could answer."""
    service = address.split("/")[1]
    # A token holds for minutes, and a page with an old one is a way through Identity.
    request = (address, system.cookies(system.demo.signed_in(who)), None)

    def processes() -> list[dict[int, float]]:
        sessions = system.demo.ask(f"select pid from pg_stat_activity where usename = '{service}'")
        return [used([system.pid(service)]), used([int(line[0]) for line in sessions])]

    system.visit(RATE, 1, lambda _: request, warm=WARMING)
    before = processes()
    visits = system.visit(RATE, SECONDS, lambda _: request, warm=0)
    after = processes()
    if wrong := [visit for visit in visits if visit.status != 200]:
        raise RuntimeError(f"{len(wrong)} pages of {address} failed, the first: {wrong[0]}")
    return Time(*(sum(spent - was.get(pid, 0) for pid, spent in now.items()) / len(visits) for was, now in zip(before, after, strict=True)))


def times(system: System, rounds: int) -> list[Time]:
    """Of each page, the sum of the medians of its addresses."""
    system.quiet()
    system.demo.ask("vacuum analyze")
    found = []
    for page in PAGES:
        runs = [[time_of(system, page.who, address) for _ in range(rounds)] for address in addresses_of(system, page)]
        found.append(Time(*(sum(statistics.median(time[part] for time in own) for own in runs) for part in (0, 1))))
    return found


def upgrade(system: System, programs: Path) -> None:
    subprocess.run([ROOT / "deploy" / "down"], env=system.environment, check=True, stdout=sys.stderr)
    system.bin, system.environment["ZVONOK_BIN"] = programs, str(programs)
    subprocess.run([ROOT / "deploy" / "up", "--detach"], env=system.environment, check=True, stdout=sys.stderr)
    system.demo = type(system.demo)()


def drawing(context: Context) -> list[Row]:
    """The four pages that are opened most."""
    before: list[Time | None] = [None] * len(PAGES)
    if earlier := os.environ.get("ZVONOK_BENCH_BEFORE"):
        System.stop()
        system = System.running(dataclasses.replace(context, bin=Path(earlier)))
        before = list(times(system, context.rounds))
        upgrade(system, context.bin)
    rows = []
    for page, was, time in zip(PAGES, before, times(System.running(context), context.rounds), strict=True):
        note = f"{time.database:.1f} ms of it the database" + (f", before {was.database:.1f}" if was else "")
        rows.append(Row(f"{page.name}, processor time", "ms", sum(time), f"under {page.goal:.3g} ms", sum(time) < page.goal,
                        "before", sum(was) if was else None, note))
    return rows


def benchmarks() -> dict:
    """By name."""
    return {"drawing": drawing}
