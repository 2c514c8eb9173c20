"""A demo school that lives on an ordinary school day, whatever today's date is."""

import contextlib
import datetime
import json
import os
import subprocess
import sys
from collections.abc import Callable, Iterator

from camera import ROOT

sys.path.insert(0, str(ROOT / "deploy"))
sys.path.insert(0, str(ROOT / "Tests" / "Deploy"))
import another_clock  # type: ignore[import-not-found]
from stack.build import build_services
from stack.supervisor import is_alive

#: A Wednesday in the middle of the second quarter, after the first shift in Moscow. The first quarter has its results by then.
MOMENT = datetime.datetime(2026, 12, 2, 13, 5, tzinfo=datetime.UTC)
#: Never ZVONOK_RUN, which may name an installation that somebody needs: this folder is wiped.
FOLDER = ROOT / ".run-pictures"
CLOCK = FOLDER / "clock.json"


def now() -> datetime.datetime:
    """The time by the school's clock."""
    return datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=int(json.loads(CLOCK.read_text())["FAKETIME"]))


def wipe() -> None:
    subprocess.run([ROOT / "deploy" / "down", "--wipe"], env=os.environ | {"ZVONOK_RUN": str(FOLDER)}, check=True)


@contextlib.contextmanager
def school_day(keep: bool) -> Iterator[Callable[[], datetime.datetime]]:
    """Starts the school, points the camera at it and gives its clock. A kept school is reused until its day is over."""
    if "ZVONOK_BIN" not in os.environ:
        # The compiler must not run under faketime.
        build_services("debug")
    if not (is_alive(FOLDER / "supervisor.pid") and now() - MOMENT < datetime.timedelta(hours=6)):
        wipe()
        FOLDER.mkdir()
        CLOCK.write_text(json.dumps(another_clock.environment(MOMENT)))
    os.environ["ZVONOK_DEMO"] = str(FOLDER / "demo.json")
    defaults = {"ZVONOK_BIN": str(ROOT / ".build" / "debug"), "ZVONOK_PORTS": "19000"}
    environment = {**defaults, **os.environ, **json.loads(CLOCK.read_text()), "ZVONOK_RUN": str(FOLDER)}
    try:
        subprocess.run([ROOT / "deploy" / "up", "--detach", "--whole-past", "--for-tests"], env=environment, check=True)
        yield now
    finally:
        if keep:
            print(f"To stop the school: ZVONOK_RUN={FOLDER} deploy/down --wipe")
        else:
            wipe()
