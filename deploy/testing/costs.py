"""The processor time of each test, and of each module against its budget."""

import csv
import statistics
import textwrap
import tomllib
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path

from stack.layout import ROOT

from testing import processor

#: By module, in multiples of the reference workload.
BUDGETS: dict[str, int] = tomllib.loads((ROOT / "Tests" / "budgets.toml").read_text())
MOST_EXPENSIVE = 10


@dataclass(frozen=True)
class Cost:
    module: str
    #: Empty for what belongs to no test: the start of a test process, or a server that all tests share.
    test: str
    seconds: float


class Costs:
    """What the tests of one run have cost. It reports, and never fails a run."""

    def __init__(self, budgets: dict[str, int] = BUDGETS) -> None:
        self.budgets = budgets
        self.all: list[Cost] = []
        #: The seconds of the reference workload, taken all through the run: a shared machine changes its speed.
        self.references: list[float] = []
        #: The modules that have run as they do in everything. A budget says nothing about a part of a module.
        self.whole: set[str] = set()

    def take_reference(self) -> None:
        self.references.append(processor.reference())

    def charge_build(self, name: str, seconds: float) -> None:
        """Counts a build beside the modules."""
        self.all.append(Cost(name, "", seconds))
        self.take_reference()

    def table(self) -> str:
        """The modules, the most expensive first, and then the most expensive tests."""
        reference = statistics.median(self.references)
        by_module: dict[str, list[Cost]] = defaultdict(list)
        for cost in self.all:
            by_module[cost.module].append(cost)
        lines = [f"{'module':<24}{'ran':>7}{'seconds':>9}{'units':>7}{'budget':>8}{'used':>7}"]
        for module, costs in sorted(by_module.items(), key=lambda item: -sum(cost.seconds for cost in item[1])):
            seconds = sum(cost.seconds for cost in costs)
            line = f"{module:<24}{sum(1 for cost in costs if cost.test) or '':>7}{seconds:>9.1f}{seconds / reference:>7.0f}"
            if module in self.whole and (budget := self.budgets.get(module)):
                line += f"{budget:>8}{seconds / reference / budget:>7.0%}" + ("  OVER BUDGET" if seconds / reference > budget else "")
            lines.append(line)
        lines.append(f"Seconds are processor time. Budgets are in units of a reference workload, which took {reference:.3f} s in this run.")
        lines += ["", f"{'seconds':>7}  the most expensive tests (the first of a group also pays for starting its servers)"]
        for cost in self.ranked()[:MOST_EXPENSIVE]:
            lines.append(f"{cost.seconds:>7.1f}  {textwrap.shorten(f'{cost.module}: {cost.test}', 130, placeholder=' …')}")
        return "\n".join(lines)

    def ranked(self) -> list[Cost]:
        return sorted((cost for cost in self.all if cost.test), key=lambda cost: -cost.seconds)

    def write(self, file: Path) -> None:
        """Writes every test as a line of tab-separated values, the most expensive first."""
        with open(file, "w", newline="") as written:
            rows = csv.writer(written, delimiter="\t", lineterminator="\n")
            rows.writerows([("seconds", "module", "test"), *((f"{cost.seconds:.2f}", cost.module, cost.test) for cost in self.ranked())])
