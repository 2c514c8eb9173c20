#!/usr/bin/env python3
"""Runs a command, and all that it starts, on another date.

    Tests/Deploy/another_clock.py 2028-02-29T12:30 COMMAND…     the moment is UTC; the clock goes on from there

Nothing may be compiled so: build before.
"""

import datetime
import os
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent


def environment(moment: datetime.datetime) -> dict[str, str]:
    """The variables that put a program and its children at a moment; everybody's clocks agree."""
    library = next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"), None)
    if library is None:
        sys.exit("faketime is missing: deploy/install tests")
    # PostgreSQL's account has to read it as well.
    folder = Path(tempfile.gettempdir()) / f"zvonok-clock-{os.getuid()}"
    folder.mkdir(mode=0o755, exist_ok=True)
    timers = folder / f"timers-{os.getpid()}.so"
    subprocess.run(["cc", "-shared", "-fPIC", "-O2", "-o", timers, HERE / "timers.c"], check=True)
    timers.chmod(0o755)
    # Whoever asks may live by another clock himself.
    ahead = int(os.environ.get("FAKETIME", "0")) + round((moment - datetime.datetime.now(datetime.UTC)).total_seconds())
    return {"LD_PRELOAD": f"{timers}:{library}", "FAKETIME": f"{ahead:+d}", "FAKETIME_DONT_FAKE_MONOTONIC": "1"}


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    began = datetime.datetime.fromisoformat(sys.argv[1]).replace(tzinfo=datetime.UTC)
    os.execvpe(sys.argv[2], sys.argv[2:], os.environ | environment(began))
