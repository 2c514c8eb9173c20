"""Runs the Swift tests in several lanes at once. A lane runs one test at a time on a PostgreSQL of its own, so whatever its processes
use between the end of one test and the end of the next is the cost of that test."""

import math
import os
import re
import subprocess
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from testing.costs import BUDGETS
from testing.phases import Meter, Outcome, Run

#: Tests often wait for a server or a timer, so there are more lanes than cores. The servers' ports have room for sixteen.
COUNT = min(16, 2 * len(os.sched_getaffinity(0)))
#: How much of a module's budget one test process gets. Smaller batches end closer together, and each pays for a process's start.
BATCH_BUDGET = 500
#: The ports that tests take for servers of their own (`Tests/Support/FreePorts.swift`).
FREE_PORTS = range(16_000, 18_000)
#: The long walks, which only the trial `Seeds` and a run of their module have. They count toward no module's budget.
LONG_SUITES = ["JourneysTests.ListFormsTests"]
#: Its tests are few and long, and share nothing, so they are dealt one by one. Elsewhere a suite may share a server.
DEALT_BY_TEST = "Journeys"
#: No tests: `CrashTests` start them as processes that die.
DOOMED = "DoomedProcesses"
#: What services under test say of the faults they are given would bury what a reader looks for: it stays in the log.
VERDICTS = re.compile(r"^✘ |^↳ (?!Testing Library Version|Target Platform)|^✔ Suite |^error: |Fatal error|unexpected signal")
TEST_ENDED = re.compile(r"^[✔✘━] Test (?!run with |case )(.+?)(?: with \d+ test cases?)? (?:passed|failed|was cancelled) after [\d.]+ s")
#: Unoptimised Swift makes many small objects, and each password's hash takes 19 MiB of new pages.
QUICK_MALLOC = {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1:glibc.malloc.tcache_count=2000"}


@dataclass(frozen=True)
class Batch:
    """The tests of one test process."""

    module: str
    #: Matches their identifiers, which read `Module.Suite/function(labels)/File.swift:line:column`.
    pattern: str
    #: How many they are, where that is known.
    tests: int | None = None


@dataclass(frozen=True)
class Lane:
    number: int
    #: The variables by which tests find their servers.
    servers: dict[str, str]
    #: The file that names the process of its PostgreSQL.
    postgres: Path

    def play(self, run: Run, program: Path, batch: Batch) -> Outcome:
        share = len(FREE_PORTS) // COUNT
        ports = FREE_PORTS[self.number * share:][:share]
        outcome = run.execute(
            [*swift_testing(program), "--no-parallel", "--skip", DOOMED, "--filter", batch.pattern],
            self.servers | QUICK_MALLOC | {"ZVONOK_TEST_FREE_PORTS": f"{ports[0]}-{ports[-1]}"}, VERDICTS,
            meter=Meter(batch.module, TEST_ENDED, self.postgres))
        if outcome.is_passed and (not outcome.tests or batch.tests not in (None, outcome.tests)):
            complaint = f"error: {outcome.tests} of {batch.tests or 'the chosen'} tests of {batch.module} were run"
            print(complaint)
            outcome.said.append(complaint)
            outcome.is_passed = False
        return outcome


def swift_testing(program: Path) -> list[str | Path]:
    return [program, "--testing-library", "swift-testing"]


def listed(program: Path) -> list[str]:
    """The identifiers of all tests of a program."""
    return subprocess.run([*swift_testing(program), "--list-tests"], stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines()


def batches(tests: Iterable[str], without: Iterable[str] = (), budgets: dict[str, int] = BUDGETS) -> list[Batch]:
    """Deals each module's suites into as many batches as its budget fills. The expensive modules come first."""
    suites: dict[str, dict[str, int]] = defaultdict(lambda: defaultdict(int))
    for test in tests:
        suite = test.partition("/")[0]
        if DOOMED not in test and suite not in without:
            target, _, name = suite.partition(".")
            module = name if suite in LONG_SUITES else target.removesuffix("Tests")
            suites[module][test if module == DEALT_BY_TEST else suite] += 1
    made = []
    for module in sorted(suites, key=lambda module: -budgets.get(module, math.inf)):
        names = sorted(suites[module])
        count = min(len(names), math.ceil(budgets.get(module, 1) / BATCH_BUDGET))
        for dealt in (names[first::count] for first in range(count)):
            made.append(Batch(module, f"^(?:{'|'.join(map(re.escape, dealt))})/", sum(suites[module][name] for name in dealt)))
    return made
