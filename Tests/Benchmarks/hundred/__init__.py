"""A city of 100 schools: generated, loaded with its peaks, backed up and restored. `steps.py` has the steps.

The city has a date of its own, which a process gets when it starts, so the trial runs in a child process.

    ZVONOK_BENCH_CITY           a folder that keeps the loaded school and the city (about 10 GB), so that later runs only migrate them
    ZVONOK_BENCH_CITY_MINUTES   when to stop waiting for the catching up, counted from the benchmark's start; 50 by default
    ZVONOK_BENCH_SCALE          0.03 gives three schools and phases of ten seconds

With a kept demo school, a run takes 46 minutes on two cores of an AMD EPYC. The installation's logs stay in `.run-bench/city-logs`.
A goal is neither met nor missed if its measurement did not end.

nginx and PostgreSQL have the settings that `zvonok-setup --size 100` writes, and each service runs once. PostgreSQL counts the rows of
every statement with `auto_explain`, and that cost is part of the figures.

The demo school is loaded on Thursday, 3 September 2026, so it has two past days of events and today's. Its rows are copied with other
identifiers, cards and account numbers, and so are its municipality, caterer and palace of creativity. The schools' passages, marks, sales
and feed entries alternate row by row. In three schools the previous year, which is not archived, gets 170 days of lessons, 314,000 marks,
absences, passages, meals with their charges, and feed entries. Each of the five years of timetables has the same 853 lines, and about 1,000
substitutions.

`day.py` describes the load, and each step's module its method.
"""

from __future__ import annotations

import json
import os
import pickle
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

from context import Context
from system import System
from table import Row


def hundred(context: Context) -> Iterator[Row]:
    System.stop()
    with tempfile.NamedTemporaryFile(suffix=".clock") as clock:
        clock.truncate(8)
        # PostgreSQL's account reads it too.
        os.chmod(clock.name, 0o644)
        with subprocess.Popen(
                [sys.executable, "-m", "hundred.steps", pickle.dumps(context).hex()], stdout=subprocess.PIPE,
                env=dict(os.environ, ZVONOK_BENCH_CLOCK=clock.name, PYTHONPATH=str(Path(__file__).parents[1]))) as trial:
            try:
                for line in trial.stdout or ():
                    yield Row(**json.loads(line))
                trial.wait()
            finally:
                trial.terminate()
    if trial.returncode:
        raise RuntimeError("a step of the city has failed, as its output says")


def benchmarks() -> dict[str, Callable[[Context], Iterator[Row]]]:
    """By name."""
    return {"hundred": hundred}
