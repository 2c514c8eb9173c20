"""What a page costs: the processor time of its services and of their sessions of PostgreSQL, on the running system.

`ZVONOK_BENCH_BEFORE` names a folder with the programs of an earlier version. The school is then made and measured with those,
upgraded, and measured again.
"""

from __future__ import annotations

import contextlib
import json
import statistics
import subprocess
import time
import urllib.parse
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from context import Context
from earlier_system import COMMIT, Comparison
from system import ROOT, SERVICES, System
from table import Row

RATE, SECONDS, WARMING = 10, 6, 30
#: How often a browser loads home in one round.
LOADS = 10
#: The part of the earlier version's time that a page of Journal may take.
GOAL = 0.65
HOME = "home in a browser"


class Page(NamedTuple):
    name: str
    who: str
    address: str


class Time(NamedTuple):
    """Milliseconds of processor time."""

    services: float
    database: float


PAGES = [
    Page("a diary", "guardian", "/journal/children/{child}/diary"),
    Page("a gradebook", "deputyHead", "/journal/classes/{class}/gradebook?subject={subject}"),
    Page("a register", "deputyHead", "/journal/classes/{class}/register?subject={subject}"),
    Page("a report card", "guardian", "/journal/children/{child}/results"),
    Page("a class report", "deputyHead", "/journal/classes/{class}/report?part=1"),
]


def used(pids: list[int]) -> dict[int, float]:
    """The processor time so far of each process that still runs, in milliseconds, with its threads that have ended."""
    found = {}
    for pid in pids:
        with contextlib.suppress(OSError):
            # The number that clock_getcpuclockid(3) gives.
            found[pid] = time.clock_gettime_ns(~pid << 3 | 2) / 1e6
    return found


def spent(system: System, services: list[str], work: Callable[[], object]) -> Time:
    """What some services and their sessions use while the work lasts."""
    def processes() -> list[dict[int, float]]:
        sessions = system.demo.ask(f"select pid from pg_stat_activity where usename = any('{{{','.join(services)}}}')")
        return [used([system.pid(name) for name in services]), used([int(line[0]) for line in sessions])]

    before = processes()
    work()
    after = zip(before, processes(), strict=True)
    return Time(*(sum(total - was.get(pid, 0) for pid, total in now.items()) for was, now in after))


def address_of(system: System, page: Page) -> str:
    child, school_class, subject = system.demo.ask(
        "select p.id, p.class_id,"
        " (select mode() within group (order by subject) from journal.lesson where class_id = p.class_id)"
        f" from journal.directory_pupil p where p.roster_number = '{system.demo.facts['family'][0]}'")[0]
    return page.address.format_map({"child": child, "class": school_class, "subject": urllib.parse.quote(subject)})


def times_of(system: System, page: Page, rounds: int) -> list[Time]:
    """Somebody opens one address again and again, slower than the machine could answer."""
    # A token holds for minutes, and a page with an old one is a way through Identity.
    request = (address_of(system, page), system.cookies(system.demo.signed_in(page.who)), None)

    def visit(seconds: int, warm: int) -> None:
        visits = system.visit(RATE, seconds, lambda _: request, warm=warm)
        if wrong := [one for one in visits if one.status != 200]:
            raise RuntimeError(f"{len(wrong)} pages of {request[0]} failed, the first: {wrong[0]}")

    visit(1, WARMING)
    runs = [spent(system, ["journal"], lambda: visit(SECONDS, 0)) for _ in range(rounds)]
    return [Time(*(part / (RATE * SECONDS) for part in run)) for run in runs]


def times_of_home(system: System, rounds: int) -> tuple[list[Time], int]:
    """What all services use for one load, less what they use at rest in as long a time; and the requests of a load."""
    command = [ROOT / ".run-tools" / "tests" / "bin" / "python", Path(__file__).with_name("loading.py")]
    found, requests = [], []
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as browser:
        order = {"address": system.demo.facts["address"] + "/notifier/home"}

        def load(count: int) -> None:
            assert browser.stdin and browser.stdout
            print(json.dumps(order | {"times": count}), file=browser.stdin, flush=True)
            requests.append(int(browser.stdout.readline()))

        for _ in range(rounds):
            order["cookies"] = system.cookies(system.demo.signed_in("guardian"))
            load(6)
            began = time.monotonic()
            busy = spent(system, SERVICES, lambda: load(LOADS))
            idle = spent(system, SERVICES, lambda: time.sleep(time.monotonic() - began))  # noqa: B023
            found.append(Time(*((whole - rest) / LOADS for whole, rest in zip(busy, idle, strict=True))))
    return found, requests[-1]


def settle(system: System) -> None:
    """Waits for the messages and rounds that follow a load or an upgrade, five minutes at most for the rounds."""
    system.quiet()
    for _ in range(60):
        if sum(spent(system, SERVICES, lambda: time.sleep(5))) < 400:
            break
    system.demo.ask("vacuum analyze")


def times(system: System, rounds: int) -> tuple[dict[str, Time], int]:
    """The medians by the page's name, and the requests of home."""
    settle(system)
    runs = {page.name: times_of(system, page, rounds) for page in PAGES}
    runs[HOME], requests = times_of_home(system, rounds)
    return {name: Time(*map(statistics.median, zip(*own, strict=True))) for name, own in runs.items()}, requests


COMPARISON = Comparison("drawing", times)


def drawing(context: Context) -> list[Row]:
    """The pages that are opened most."""
    subprocess.run([ROOT / "deploy" / "install", "tests"], check=True)
    earlier, (after, requests) = COMPARISON.before_and_after(context)
    before, earlier_requests = earlier or ({}, 0)
    rows = []
    for name, now in after.items():
        was = before.get(name)
        note = f"{now.database:.1f} ms of it the database" + (f", before {was.database:.1f}" if was else "")
        if name == HOME:
            note += f"; {requests} requests" + (f", before {earlier_requests}" if was else "")
        met = sum(now) <= GOAL * sum(was) if was and name != HOME else None
        goal = "" if met is None else f"at most {GOAL} times"
        rows.append(Row(f"{name}, processor time", "ms", sum(now), goal, met, COMMIT, sum(was) if was else None, note))
    return rows


def benchmarks() -> dict:
    """By name."""
    return {"drawing": drawing}
