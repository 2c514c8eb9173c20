"""The pages of an education officer and of a caterer's manager, each with 100 schools that hold a month of meals (CT-8).

    ZVONOK_BIN=FOLDER python Tests/Benchmarks/town.py     runs it alone; ZVONOK_RUN and ZVONOK_PORTS name its folder and first port

It starts on the saved database of a release, on the day of saving, and `town.sql` copies that school. Each page is opened without other
load. The first opening is not timed, and must name every school. `api.py` then measures the municipality's lists in the API.
"""

from __future__ import annotations

import dataclasses
import json
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from pathlib import Path

import api
import table
from context import Context, scaled
from system import ROOT, SERVICES, System

sys.path.append(str(ROOT / "Tests" / "Cost"))

from installation import Demo, Installation  # noqa: E402
from restarts import have_rounds_run  # noqa: E402
from stack.servers import wait_until  # noqa: E402

SAVED = ROOT / "Tests" / "Released" / "f54ffbce"
#: The last whole month of the saved database, and the month of saving.
MONTH, NEXT_MONTH = "2026-11", "2026-12"
SCHOOLS = scaled(100, 2)
OPENINGS = 5
PAGES = {
    "educationOfficer": {
        "the officer's attendance of today": "/journal/municipalities/{town}/today",
        "the officer's portions of today": "/canteen/municipalities/{town}/today/line",
        "the officer's turnstiles": "/access/municipalities/{town}/today/line",
        "the officer's month": f"/ledger/municipalities/{{town}}/month?month={MONTH}",
        "the officer's two months": f"/ledger/municipalities/{{town}}/month?month={MONTH}&to={NEXT_MONTH}",
        "the officer's month opened down to schools": f"/ledger/municipalities/{{town}}/month/days?month={MONTH}",
        "the officer's coverage by hot meals": f"/canteen/municipalities/{{town}}/coverage?month={MONTH}"},
    "catererManager": {
        "the caterer's dishes by school": "/canteen/caterers/{caterer}/portions",
        "the caterer's debts by school": "/ledger/caterers/{caterer}/acts"},
}


class Saved(Installation):
    def fill(self, database: str, released: Path) -> None:
        """The services would take the data for a restored backup, republish everything, and end the copies that no owner knows."""
        super().fill(database, released)
        self.run("psql", "-Xqc", ";".join(f"delete from {name}.database_history" for name in SERVICES), database)


def measure() -> Iterator[table.Row]:
    began = time.monotonic()
    os.environ["ZVONOK_BIN"] = str(Path(os.environ.get("ZVONOK_BIN", ROOT / ".build" / "debug")).resolve())
    folder = Path(os.environ.get("ZVONOK_RUN") or tempfile.mkdtemp()).resolve() / "town"
    # All openings must fall on one day, after the last saved entry.
    installation = Saved(SAVED, folder, int(os.environ.get("ZVONOK_PORTS", "18900")), begins="21:00")
    try:
        demo = installation.demo
        copy_school(demo)
        yield table.Row(f"starting and generating {SCHOOLS} schools", "s", time.monotonic() - began, "", None)
        ((town, caterer),) = demo.ask(
            "select t.id, c.id from ledger.directory_school t, ledger.directory_school c where t.is_municipality and c.is_caterer")
        for role, pages in PAGES.items():
            for name, path in pages.items():
                yield timed(demo, demo.signed_in(role), name, path.format(town=town, caterer=caterer))
        ((code,),) = demo.ask(f"select code from identity.school where id = '{town}'")
        yield from api.pages(Demo(stays_connected=True), code, lambda *words: installation.command("identity", *words))
    finally:
        installation.end()


def copy_school(demo: Demo) -> None:
    """The jobs first count the saved school's day, so that the copies have fresh counts."""
    for name, service in demo.facts["services"].items():
        wait_until(f"every job of {name} has run", 600, lambda health=service["health"]: have_rounds_run(health))
    waiting = " union all ".join(f"select 1 from {name}.needed_state where done_at is null" for name in SERVICES)
    wait_until("the services have caught up", 600, lambda: not demo.ask(waiting) and demo.queued()[0] == 0)
    subprocess.run(
        ["psql", demo.facts["postgres"], "-Xq", "--set=ON_ERROR_STOP=1", f"--set=schools={SCHOOLS}", f"--set=month={MONTH}-01",
         f"--file={Path(__file__).with_suffix('.sql')}"], check=True, stdout=sys.stderr)


def timed(demo: Demo, reader: urllib.request.OpenerDirector, name: str, path: str) -> table.Row:
    """A page that fails gets a row that says so, and the others are still measured."""
    def opened() -> tuple[float, str]:
        began = time.monotonic()
        with reader.open(urllib.request.Request(demo.facts["address"] + path, headers={"Accept": "text/html"}), timeout=120) as answer:
            page = answer.read().decode()
        return (time.monotonic() - began) * 1000, page

    try:
        first, page = opened()
        waits = [opened()[0] for _ in range(OPENINGS)]
    except OSError as failure:
        return table.Row(name, "failure", 1, "opens", False, note=str(failure))
    named = len(set(re.findall(r"Школа\s№\s(\d{4})", page)))
    note = f"{named} schools in {len(page.encode()) // 1000} kB; the first opening took {first:.0f} ms, the slowest other {max(waits):.0f}"
    return table.Row(name, "ms", statistics.median(waits), f"names {SCHOOLS} schools", named == SCHOOLS, note=note)


def town(context: Context) -> Iterator[table.Row]:
    """The installation has a date of its own, so it is measured by a child process that lacks the clock of `deploy/bench`."""
    System.stop()
    environment = {name: value for name, value in os.environ.items() if name != "LD_PRELOAD"}
    environment |= {"ZVONOK_BIN": str(context.bin), "ZVONOK_RUN": str(context.raw.parent), "ZVONOK_PORTS": str(context.ports + 100)}
    done = subprocess.run([sys.executable, __file__, "--json"], env=environment, stdout=subprocess.PIPE, text=True, check=False)
    yield from (table.Row(**json.loads(line)) for line in done.stdout.splitlines())
    done.check_returncode()


def benchmarks() -> dict:
    """By name."""
    return {"town": town}


if __name__ == "__main__":
    rows = list(measure())
    print("\n".join(json.dumps(dataclasses.asdict(row)) for row in rows) if "--json" in sys.argv else table.text(rows))
    sys.exit(any(row.met is False for row in rows))
