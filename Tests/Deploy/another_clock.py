#!/usr/bin/env python3
"""Runs a command, and all that it starts, on another date.

    Tests/Deploy/another_clock.py 2028-02-29T12:30 COMMAND…     the moment is UTC; the clock goes on from there

Nothing may be compiled so: build before.
"""

import contextlib
import datetime
import functools
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

HERE = Path(__file__).resolve().parent


@functools.cache
def compiled(name: str) -> Path:
    """The shared library of a C file in this folder."""
    # PostgreSQL's account has to read it as well.
    folder = Path(tempfile.gettempdir()) / f"zvonok-clock-{os.getuid()}"
    folder.mkdir(mode=0o755, exist_ok=True)
    library = folder / f"{name}-{os.getpid()}.so"
    subprocess.run(["cc", "-shared", "-fPIC", "-O2", "-o", library, HERE / f"{name}.c"], check=True)
    library.chmod(0o755)
    return library


def environment(moment: datetime.datetime) -> dict[str, str]:
    """The variables that put a program and its children at a moment; everybody's clocks agree."""
    library = next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"), None)
    if library is None:
        sys.exit("faketime is missing: deploy/install tests")
    # Whoever asks may live by another clock himself.
    ahead = int(os.environ.get("FAKETIME", "0")) + round((moment - datetime.datetime.now(datetime.UTC)).total_seconds())
    return {"LD_PRELOAD": f"{compiled('timers')}:{library}", "FAKETIME": f"{ahead:+d}", "FAKETIME_DONT_FAKE_MONOTONIC": "1"}


@contextlib.contextmanager
def for_browsers() -> Iterator[None]:
    """A browser that starts within has this process's date in its pages, workers, cookies and cache, and keeps its real timers.

    Playwright's own clock would reach only pages, and would replace their timers and `performance`, which scripts and tests read.
    """
    if "FAKETIME" not in os.environ:
        yield
        return
    libraries = os.environ["LD_PRELOAD"]
    os.environ["LD_PRELOAD"] = str(compiled("time_of_day"))
    try:
        yield
    finally:
        os.environ["LD_PRELOAD"] = libraries


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    began = datetime.datetime.fromisoformat(sys.argv[1]).replace(tzinfo=datetime.UTC)
    os.execvpe(sys.argv[2], sys.argv[2:], os.environ | environment(began))
