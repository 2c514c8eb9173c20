"""Decides which test a fault belongs to, and whether that test has declared it with `@pytest.mark.provokes`."""

import collections
import math
import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from faults import Fault

#: A report lists so many different faults.
MOST_SHOWN = 30


@dataclass
class Period:
    """The time from the start of a test to the start of the next one."""

    name: str
    #: Regular expressions, each for the beginning of a fault's text.
    declared: Sequence[str]
    began: float
    ended: float = math.inf

    def overlaps(self, fault: Fault) -> bool:
        return self.began <= fault.latest and fault.earliest < self.ended

    def declares(self, fault: Fault) -> bool:
        return any(re.match(pattern, fault.text) for pattern in self.declared)


class Guard:
    """Faults are matched with tests by their time, because the proxy's log and the dead letters are read later than they happen."""

    def __init__(self) -> None:
        self.periods = [Period("before the first test", [], -math.inf)]
        #: The undeclared faults that came to light after their test had ended.
        self.late: list[str] = []

    def begin(self, test: str, declared: Sequence[str], moment: float) -> None:
        self.periods[-1].ended = moment
        self.periods.append(Period(test, declared, moment))

    def judge(self, faults: Iterable[Fault]) -> list[str]:
        """Returns the undeclared faults of the current test, and keeps those of earlier tests in `late`."""
        own = []
        for fault in faults:
            during = [period for period in self.periods if period.overlaps(fault)]
            if any(period.declares(fault) for period in during):
                continue
            if during == self.periods[-1:]:
                own.append(fault.text)
            else:
                self.late.append(f"{' or '.join(period.name for period in during)}: {fault.text}")
        return own


def report(faults: Sequence[str]) -> str:
    counts = collections.Counter(faults)
    lines = [text[:1000] + (f" ({count} times)" if count > 1 else "") for text, count in counts.items()]
    more = [f"and {len(lines) - MOST_SHOWN} more"] if len(lines) > MOST_SHOWN else []
    return "\n".join(["undeclared faults:", *lines[:MOST_SHOWN], *more])
