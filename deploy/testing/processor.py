"""Measures processor time. As a program, it runs the command that follows and reports the time that this took."""

import contextlib
import ctypes
import json
import os
import random
import re
import signal
import subprocess
import sys
import time
from pathlib import Path

#: Runs the command that follows. This file imports nothing of ours, so it works in any folder.
MEASURED = [sys.executable, "-I", __file__]
#: The last words of a command that was run that way.
REPORT = re.compile(r"processor time of the command: ([\d.]+) s$")
PR_SET_CHILD_SUBREAPER = 36


def children(process: int) -> list[int]:
    """The children of all threads of a process; none when it is gone."""
    found: list[int] = []
    with contextlib.suppress(OSError):
        for thread in os.listdir(f"/proc/{process}/task"):
            with contextlib.suppress(OSError), open(f"/proc/{process}/task/{thread}/children", "rb") as listed:
                found += map(int, listed.read().split())
    return found


def used(process: int) -> float:
    """The seconds that a process and all its descendants have used so far, including those that have ended."""
    try:
        fields = Path(f"/proc/{process}/stat").read_bytes().rpartition(b")")[2].split()
    except OSError:
        return 0
    # utime, stime, cutime and cstime, as proc(5) calls them.
    return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK") + sum(map(used, children(process)))


def reference() -> float:
    """The seconds that a fixed workload takes here and now. Budgets are multiples of it, so changing it means measuring them anew.

    Like the tests, it allocates many small objects, hashes, sorts and parses.
    """
    began = time.thread_time()
    dice = random.Random(1)
    rows = [{"name": f"{dice.getrandbits(64):x}", "marks": [dice.randrange(2, 6) for _ in range(5)]} for _ in range(30_000)]
    by_name = {row["name"]: row for row in json.loads(json.dumps(rows))}
    sorted(by_name)
    return time.thread_time() - began


def main() -> None:
    """Adopts the servers that the command leaves to themselves, so that their time is counted too."""
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    try:
        command = subprocess.Popen(sys.argv[1:])
    except OSError as failure:
        sys.exit(f"error: {failure}")
    signal.signal(signal.SIGTERM, lambda *_: os.kill(command.pid, signal.SIGTERM))
    # Ctrl-C reaches the command by itself.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    while (ended := os.wait())[0] != command.pid:
        pass
    code = os.waitstatus_to_exitcode(ended[1])
    if code < 0:
        print(f"error: {Path(sys.argv[1]).name} was ended by {signal.Signals(-code).name}")
    print(f"processor time of the command: {used(os.getpid()):.2f} s", flush=True)
    sys.exit(code if code >= 0 else 128 - code)


if __name__ == "__main__":
    main()
