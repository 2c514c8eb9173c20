"""`deploy/test Year`: the first command, and another played day, on dates that schools know for trouble.

The browser tests of the default run are repeated on two more dates, on which they may skip what the day does not allow.
Each date has its own hour, so that morning, afternoon and evening are tried as well. Everything runs on the other date's clock.
"""

import contextlib
import datetime
import os
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import another_clock
import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "deploy"))
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "deploy" / "demo"))
from opening import first_grade_holidays
from stack import layout, up
from stack.layout import ROOT
from testing.run import DEFAULT_IN_BROWSER

NOW = datetime.datetime.now(datetime.UTC)


def after(month: int, day: int, hour: int) -> datetime.datetime:
    """When that date comes next, in UTC; the 29th of February in a leap year."""
    for year in range(NOW.year, NOW.year + 9):
        try:
            moment = datetime.datetime(year, month, day, hour, 20, tzinfo=datetime.UTC)
        except ValueError:
            continue
        if moment > NOW:
            return moment
    raise AssertionError("no such date")


def next_sunday_in_july() -> datetime.datetime:
    first = after(7, 1, 10)
    return first + datetime.timedelta(days=6 - first.weekday())


def wednesday_of_first_grade_holidays() -> datetime.datetime:
    february = after(2, 1, 12)
    return february.replace(day=first_grade_holidays(february.date())[2].day)


MOMENTS = {
    "31 December, in the evening": after(12, 31, 18),
    "29 February, at noon in the far east": after(2, 29, 0),
    "1 September, after the lessons": after(9, 1, 6),
    "a Sunday in July, after the lessons": next_sunday_in_july(),
}
BROWSER_MOMENTS = {
    "the first grade's holidays in February": wednesday_of_first_grade_holidays(),
    "11 January, the first day of a term": after(1, 11, 9),
}


@pytest.fixture(scope="session")
def programs() -> Path:
    """The executables, built by today's clock."""
    here = layout.demo_layout()
    up.build(here)
    return here.binary("identity").parent


@contextlib.contextmanager
def installation(name: str, programs: Path, clock: dict[str, str]) -> Iterator[Callable[..., None]]:
    """Gives what runs a command of an installation in `.run-tests`. Afterwards only its logs are left."""
    folder = ROOT / ".run-tests" / name
    environment = os.environ | clock | {"ZVONOK_RUN": str(folder), "ZVONOK_BIN": str(programs)}
    environment["ZVONOK_PORTS"] = environment.get("ZVONOK_TEST_PORTS", "26000")
    environment["ZVONOK_DEMO"] = str(folder / "demo.json")

    def run(*command: str) -> None:
        print(f"\n$ {' '.join(command)}", flush=True)
        assert subprocess.run(command, cwd=ROOT, env=environment).returncode == 0

    run("deploy/down", "--wipe")
    try:
        yield run
    finally:
        logs = folder / "logs"
        if logs.exists():
            shutil.copytree(logs, folder.with_name(f"{name}-logs"), dirs_exist_ok=True)
        run("deploy/down", "--wipe")


@pytest.mark.parametrize("moment", MOMENTS.values(), ids=MOMENTS.keys())
def test_start_demo_and_day(programs, moment):
    print(f"\n=== {moment:%A, %d %B %Y, %H:%M} UTC")
    with installation("year", programs, another_clock.environment(moment)) as run:
        run("deploy/up", "--detach")
        run("deploy/day", "--pupils", "40")
        run(sys.executable, "Tests/Deploy/look.py")


@pytest.mark.parametrize("moment", BROWSER_MOMENTS.values(), ids=BROWSER_MOMENTS.keys())
def test_browser(programs, moment):
    print(f"\n=== {moment:%A, %d %B %Y, %H:%M} UTC")
    with installation("year", programs, another_clock.environment(moment)) as run:
        run("deploy/up", "--detach")
        run(sys.executable, "-m", "pytest", "-v", "-rfEs", "-p", "no:cacheprovider", *DEFAULT_IN_BROWSER, "--fresh-demo")
