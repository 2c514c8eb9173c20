"""One run of the tests: its phases with their times, its log, and its verdict."""

import contextlib
import os
import re
import shutil
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from stack.layout import ROOT

#: A command that has said nothing for so many seconds will not end by itself.
SILENCE = 600
#: Runs a command behind all others. Linux may share the processor between sessions first, so its own session steps back too.
BEHIND = ["sh", "-c", '{ echo 19 >/proc/self/autogroup; } 2>/dev/null; exec nice -n 19 "$@"', "behind"]
#: Swift Testing colours what it writes into a pipe.
COLOUR = re.compile(r"\x1b\[[0-9;]*m")
FAILURE = re.compile(r"^✘ |^↳ |^(\S+ )?error: |^FAILED |^ERROR |Fatal error|unexpected signal")
#: How Swift Testing and pytest name what they skip.
SKIPPED = re.compile(r'^➜ (Suite|Test) (.+) skipped(?:\.|: "(.*)")$|^SKIPPED \[\d+\] (.+)')
#: How each of them sums up.
COUNT = re.compile(r"^. Test run with (\d+) tests?|^(?:\d+ failed, )?(\d+) passed\b")


@dataclass
class Phase:
    name: str
    began: float
    ended: float
    is_passed: bool
    said: list[str]


class Run:
    """Has a folder and two hundred ports of its own: two runs may go on at once."""

    def __init__(self) -> None:
        self.ports = int(os.environ.get("ZVONOK_TEST_PORTS", 20000 + os.getpid() % 60 * 200))
        self.folder = ROOT / ".run-tests" / str(self.ports)
        self.folder.parent.mkdir(exist_ok=True)
        self.log = self.folder.with_suffix(".log")
        self.log.write_text("")
        self.began = time.monotonic()
        self.phases: list[Phase] = []
        self.running: set[subprocess.Popen[str]] = set()
        self.is_interrupted = False
        #: Ends the last line.
        self.caveat = ""

    def phase(
        self, name: str, command: Sequence[str | Path], environment: dict[str, str] | None = None, shown: re.Pattern[str] | None = None,
        is_behind: bool = False,
    ) -> bool:
        """Runs a command; whether it passed. All that it says goes to the log, and to the terminal what `shown` finds, or all.

        One that `is_behind` gets only the processor time that nothing else wants, and may be silent for longer.
        """
        if self.is_interrupted:
            return False
        began, said = time.monotonic(), list[str]()
        child = subprocess.Popen(
            [*BEHIND, *command] if is_behind else command, cwd=ROOT,
            env=os.environ | {"PYTHONUNBUFFERED": "1"} | (environment or {}), stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", start_new_session=is_behind)
        self.running.add(child)
        with open(self.log, "a", buffering=1) as log:
            def hear(line: str) -> None:
                said.append(line.rstrip("\n"))
                log.write(line)
                if shown is None or shown.search(line):
                    print(line, end="", flush=True)

            listen(child, hear, SILENCE * (4 if is_behind else 1))
        self.running.discard(child)
        self.phases.append(Phase(name, began - self.began, time.monotonic() - self.began, child.returncode == 0, said))
        return child.returncode == 0

    @property
    def is_green(self) -> bool:
        return all(phase.is_passed for phase in self.phases)

    def interrupt(self) -> None:
        """Ends the commands that run, and starts no more."""
        self.is_interrupted = True
        for child in list(self.running):
            child.terminate()

    def verdict(self) -> bool:
        """Prints the failures once more, the table of phases, and as the last line what passed and what was skipped."""
        failed = [phase for phase in self.phases if not phase.is_passed]
        failures = [line[:600] for phase in failed for line in phase.said if FAILURE.search(line) and " known issue" not in line]
        print("", *failures[-80:], table(self.phases, time.monotonic() - self.began), sep="\n")
        if failed:
            print(f"the whole log: {self.log}")
        print(last_line(self.phases) + self.caveat, flush=True)
        return not failed


def listen(child: "subprocess.Popen[str]", hear: Callable[[str], None], silence: int) -> None:
    """Passes on each line until the command has ended; one that stays silent is ended, after a look at where its threads stand."""
    heard = time.monotonic()

    def read() -> None:
        nonlocal heard
        # What a command leaves running may hold its output open, and write when nobody listens any more.
        with contextlib.suppress(ValueError):
            for line in child.stdout or []:
                heard = time.monotonic()
                hear(COLOUR.sub("", line))

    reader = threading.Thread(target=read, daemon=True)
    reader.start()
    while child.poll() is None:
        with contextlib.suppress(subprocess.TimeoutExpired):
            child.wait(1)
        if child.returncode is None and time.monotonic() - heard > silence:
            hear(f"✘ nothing was said for {silence} s, and the command is ended\n")
            hear(threads(child.pid))
            child.kill()
    reader.join(5)


def threads(process: int) -> str:
    """Where the threads of a process stand, if there is gdb to ask."""
    if not shutil.which("gdb"):
        return ""
    asked = ["gdb", "-p", str(process), "-batch", "-ex", "set pagination off", "-ex", "thread apply all bt 30"]
    told = subprocess.run(asked, capture_output=True, text=True, errors="replace").stdout
    ours = [line[:200] for line in told.splitlines() if re.search(r"^Thread|^#", line) and not re.search(r"libdispatch|libc\.so", line)]
    print(*ours[:80], sep="\n", file=sys.stderr)
    return told


def count(phase: Phase) -> int:
    """How many tests a phase says that it has."""
    return next((int(found[1] or found[2]) for line in reversed(phase.said) if (found := COUNT.search(line))), 0)


def table(phases: list[Phase], whole: float) -> str:
    def clock(seconds: float) -> str:
        return f"{round(seconds) // 60}:{round(seconds) % 60:02}"

    rows = [("phase", "began", "took", "tests", "")]
    for phase in sorted(phases, key=lambda phase: phase.began):
        rows.append((phase.name, clock(phase.began), clock(phase.ended - phase.began), str(count(phase) or ""),
                     "" if phase.is_passed else "FAILED"))
    rows.append(("all", "", clock(whole), "", ""))
    return "\n".join(f"{name:<24}{began:>7}{took:>7}{tests:>7}  {state}".rstrip() for name, began, took, tests, state in rows)


def last_line(phases: list[Phase]) -> str:
    failed = [phase.name for phase in phases if not phase.is_passed]
    found = [found for phase in phases for line in phase.said if (found := SKIPPED.search(line))]
    # A suite stands for its tests, which are skipped for its reason.
    of_suites = {one[3] for one in found if one[1] == "Suite" and one[3]}
    skipped = [(one[2] or one[4]) + (f" ({one[3]})" if one[3] else "") for one in found if one[1] != "Test" or one[3] not in of_suites]
    verdict = f"failed: {', '.join(failed)}" if failed else "all tests that ran passed" if skipped else "all tests passed"
    return verdict + (f"; skipped: {'; '.join(dict.fromkeys(skipped))}" if skipped else "")
