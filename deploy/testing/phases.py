"""One run of the tests: its phases with their times, its log, and its verdict."""

import contextlib
import os
import re
import shutil
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from stack.build import clock
from stack.layout import ROOT
from stack.supervisor import is_alive

from testing import processor
from testing.costs import Cost, Costs

#: A command that has said nothing for so many seconds will not end by itself.
SILENCE = 600
#: Runs a command behind all others. Linux may share the processor between sessions first, so its own session steps back too.
BEHIND = ["sh", "-c", '{ echo 19 >/proc/self/autogroup; } 2>/dev/null; exec nice -n 19 "$@"', "behind"]
#: Swift Testing colours what it writes into a pipe.
COLOUR = re.compile(r"\x1b\[[0-9;]*m")
FAILURE = re.compile(
    r"^✘ |^↳ (?!Testing Library Version|Target Platform)|^(\S+ )?error: |^FAILED | \.\.\. FAILED |^ERROR |Fatal error|unexpected signal")
#: How Swift Testing and pytest name what they skip.
SKIPPED = re.compile(r'^➜ (Suite|Test) (.+) skipped(?:\.|: "(.*)")$|^SKIPPED \[\d+\] (.+)')
#: How they and Deno sum up.
COUNT = re.compile(r"^. Test run with (\d+) tests?|^(?:\d+ failed, |(?:ok|FAILED) \| )?(\d+) passed\b")
#: Swift Testing has loaded the program and found its tests.
STARTED = re.compile(r"^◇ Test run started")


@dataclass
class Outcome:
    """How a command, or several together, ended."""

    is_passed: bool
    said: list[str]
    #: The processor time of the command and of the servers that worked for it.
    seconds: float = 0
    #: How many tests it says that it has run.
    tests: int = 0


@dataclass
class Phase:
    name: str
    began: float
    ended: float
    outcome: Outcome


@dataclass
class Meter:
    """Charges each test of a command with the processor time since the test before it ended."""

    module: str
    #: The line with which a test ends; its first group names the test.
    test_ended: re.Pattern[str]
    #: The file that names the process of a server that works for these tests alone.
    server: Path | None = None

    def server_time(self) -> float:
        process = is_alive(self.server) if self.server else None
        return processor.used(process) if process else 0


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
        self.costs = Costs()
        self.running: set[subprocess.Popen[str]] = set()
        self.is_interrupted = False
        #: A copy of the programs, for installations that run beside a build.
        self.programs: Path | None = None
        #: Ends the last line.
        self.caveat = ""

    def phase(
        self, name: str, command: Sequence[str | Path], environment: dict[str, str] | None = None, shown: re.Pattern[str] | None = None,
        is_behind: bool = False, meter: Meter | None = None,
    ) -> bool:
        """Runs a command as a row of the table; whether it passed."""
        return self.timed(name, lambda: self.execute(command, environment, shown, is_behind, meter))

    def timed(self, name: str, work: Callable[[], Outcome]) -> bool:
        """Does some work as a row of the table; whether it passed."""
        if self.is_interrupted:
            return False
        began = time.monotonic()
        outcome = work()
        self.phases.append(Phase(name, began - self.began, time.monotonic() - self.began, outcome))
        return outcome.is_passed

    def execute(
        self, command: Sequence[str | Path], environment: dict[str, str] | None = None, shown: re.Pattern[str] | None = None,
        is_behind: bool = False, meter: Meter | None = None,
    ) -> Outcome:
        """Runs a command. All that it says goes to the log, and to the terminal what `shown` finds, or all.

        One that `is_behind` gets only the processor time that nothing else wants, and may be silent for longer.
        """
        outcome = Outcome(False, [])
        if self.is_interrupted:
            return outcome
        if meter:
            self.costs.take_reference()
        server_before = meter.server_time() if meter else 0
        child = subprocess.Popen(
            [*(BEHIND if is_behind else []), *processor.MEASURED, *command], cwd=ROOT,
            env=os.environ | {"PYTHONUNBUFFERED": "1"} | (environment or {}), stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", start_new_session=is_behind)
        self.running.add(child)

        def charge(test: str, command_time: float) -> None:
            # A process that ends while the others are read may be missed, and is counted with the next test.
            now = max(outcome.seconds, command_time + (meter.server_time() - server_before if meter else 0))
            if meter:
                self.costs.all.append(Cost(meter.module, test, now - outcome.seconds))
            outcome.seconds = now

        with open(self.log, "a", buffering=1) as log:
            def hear(line: str) -> None:
                if report := processor.REPORT.search(line):
                    charge("", float(report[1]))
                    if not report.start():
                        return
                    line = line[:report.start()] + "\n"
                elif meter and (ended := meter.test_ended.search(line)):
                    charge(ended[1], processor.used(child.pid))
                elif meter and STARTED.search(line):
                    charge("", processor.used(child.pid))
                outcome.said.append(line.rstrip("\n"))
                log.write(line)
                if shown is None or shown.search(line):
                    print(line, end="", flush=True)

            listen(child, hear, SILENCE * (4 if is_behind else 1))
        self.running.discard(child)
        outcome.is_passed, outcome.tests = child.returncode == 0, count(outcome.said)
        return outcome

    @property
    def is_green(self) -> bool:
        return all(phase.outcome.is_passed for phase in self.phases)

    def interrupt(self) -> None:
        """Ends the commands that run, and starts no more."""
        self.is_interrupted = True
        for child in list(self.running):
            child.terminate()

    def verdict(self) -> bool:
        """Prints the failures once more, the tables of phases and costs, and as the last line what passed and what was skipped."""
        failed = [phase.outcome for phase in self.phases if not phase.outcome.is_passed]
        failures = [line[:600] for outcome in failed for line in outcome.said if FAILURE.search(line) and " known issue" not in line]
        print("", *failures[-80:], table(self.phases, time.monotonic() - self.began), sep="\n")
        if self.costs.all:
            file = self.log.with_suffix(".tsv")
            self.costs.write(file)
            print("", self.costs.table(), f"the cost of every test: {file}", sep="\n")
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
            # The child only measures. Its first child is the command.
            for command in processor.children(child.pid)[:1]:
                hear(threads(command))
                os.kill(command, signal.SIGKILL)
            heard = time.monotonic()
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


def count(said: list[str]) -> int:
    """How many tests a command says that it has."""
    return next((int(found[1] or found[2]) for line in reversed(said) if (found := COUNT.search(line))), 0)


def table(phases: list[Phase], whole: float) -> str:
    rows = [("phase", "began", "took", "processor", "tests", "")]
    for phase in sorted(phases, key=lambda phase: phase.began):
        outcome = phase.outcome
        rows.append((phase.name, clock(phase.began), clock(phase.ended - phase.began), clock(outcome.seconds), str(outcome.tests or ""),
                     "" if outcome.is_passed else "FAILED"))
    rows.append(("all", "", clock(whole), clock(sum(phase.outcome.seconds for phase in phases)), "", ""))
    return "\n".join("{:<24}{:>7}{:>7}{:>11}{:>7}  {}".format(*row).rstrip() for row in rows)


def last_line(phases: list[Phase]) -> str:
    failed = [phase.name for phase in phases if not phase.outcome.is_passed]
    found = [found for phase in phases for line in phase.outcome.said if (found := SKIPPED.search(line))]
    # A suite stands for its tests, which are skipped for its reason.
    of_suites = {one[3] for one in found if one[1] == "Suite" and one[3]}
    skipped = [(one[2] or one[4]) + (f" ({one[3]})" if one[3] else "") for one in found if one[1] != "Test" or one[3] not in of_suites]
    verdict = f"failed: {', '.join(failed)}" if failed else "all tests that ran passed" if skipped else "all tests passed"
    return verdict + (f"; skipped: {'; '.join(dict.fromkeys(skipped))}" if skipped else "")
