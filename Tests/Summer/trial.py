"""`deploy/test Summer`: the demo school goes through two summers, each season by its own clock."""

import argparse
import datetime
import json
import os
import shutil
import subprocess
import sys
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path[:0] = [str(HERE.parents[1] / "deploy"), str(HERE.parent / "Deploy")]
import another_clock  # noqa: E402
from seasons import moment  # noqa: E402
from stack import layout, up  # noqa: E402
from stack.layout import ROOT  # noqa: E402
from stack.supervisor import is_alive  # noqa: E402

#: In their order, each with the season in which it is played. A stage is a function of stages.py.
STAGES = {
    "may": "may", "homework": "may", "june": "june",
    "august": "august", "change": "august", "undo": "august", "again": "august", "schedule": "next day",
    "prepare": "next day", "eve": "eve", "morning": "morning", "archive": "morning", "september": "september",
    "second-august": "second august", "second-morning": "second morning"}
FOLDER = Path(os.environ.get("ZVONOK_RUN", ROOT / ".run-tests" / "summer")).absolute()
#: Which stages are done, and by which clock the installation runs.
PROGRESS = FOLDER / "summer.json"


class Trial:
    """One installation, stopped between two seasons and started again by the next one's clock."""

    def __init__(self) -> None:
        here = layout.demo_layout()
        # Nothing can be compiled by another clock.
        up.build(here)
        self.environment = os.environ | {
            "ZVONOK_RUN": str(FOLDER), "ZVONOK_BIN": str(here.binary("identity").parent), "ZVONOK_DEMO": str(FOLDER / "demo.json"),
            "ZVONOK_PORTS": os.environ.get("ZVONOK_TEST_PORTS", "26000"), "ZVONOK_ONE_SCHOOL": "1"}
        self.read()

    def read(self) -> None:
        now = datetime.datetime.now(datetime.UTC)
        fresh = {"year": now.year + (moment("may", now.year) < now), "done": [], "season": None, "clock": {}}
        self.progress = json.loads(PROGRESS.read_text()) if PROGRESS.exists() else fresh

    def save(self, **progress: object) -> None:
        self.progress |= progress
        FOLDER.mkdir(parents=True, exist_ok=True)
        PROGRESS.write_text(json.dumps(self.progress, indent=1) + "\n")

    def run(self, *command: str) -> None:
        if subprocess.run(command, cwd=ROOT, env=self.environment | self.progress["clock"]).returncode:
            sys.exit(f"FAILED: {' '.join(command)}")

    def enter(self, season: str) -> None:
        if self.progress["season"] != season:
            self.run("deploy/down")
            began = moment(season, self.progress["year"])
            print(f"\n=== {began:%A, %d %B %Y, %H:%M} UTC", flush=True)
            self.save(season=season, clock=another_clock.environment(began))
        if not is_alive(FOLDER / "supervisor.pid") or not (FOLDER / "played").exists():
            self.run("deploy/up", "--detach", "--for-tests")

    def play(self, last: str) -> None:
        """Plays the stages up to this one that are not done."""
        names, season = list(STAGES), None
        for name in names[:names.index(last) + 1]:
            if name in self.progress["done"]:
                continue
            began = time.monotonic()
            if season != STAGES[name]:
                self.enter(season := STAGES[name])
            print(f"\n--- {name}", flush=True)
            self.run(sys.executable, str(HERE / "stages.py"), name)
            self.save(done=[*self.progress["done"], name])
            print(f"--- {name}: passed in {time.monotonic() - began:.0f} s", flush=True)
        if season is None:
            self.enter(self.progress["season"])

    def wipe(self) -> None:
        if (FOLDER / "logs").exists():
            shutil.copytree(FOLDER / "logs", FOLDER.with_name(FOLDER.name + "-logs"), dirs_exist_ok=True)
        self.run("deploy/down", "--wipe")
        self.read()


def main() -> None:
    parser = argparse.ArgumentParser(prog="deploy/test Summer", description=__doc__)
    parser.add_argument("stage", nargs="?", choices=list(STAGES), help="go on from where it stands, and leave it running after this stage")
    last = parser.parse_args().stage
    trial = Trial()
    if last:
        trial.play(last)
        print(f"\nIt keeps running, with the sign-ins of {FOLDER}/demo.json. `ZVONOK_RUN={FOLDER} deploy/down --wipe` ends it.")
        return
    trial.wipe()
    try:
        trial.play(list(STAGES)[-1])
    finally:
        trial.wipe()
    print("\nThe school has come through two summers.")


if __name__ == "__main__":
    main()
