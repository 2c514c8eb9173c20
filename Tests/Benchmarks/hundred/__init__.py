"""A city of 100 schools: generated, loaded with its peaks, backed up and restored. `steps.py` has the steps.

The city has a date of its own, which a process gets when it starts, so the trial runs in a child process.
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
