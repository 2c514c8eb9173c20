"""Measures the same work with the release's programs and with today's.

    ZVONOK_BENCH_BEFORE=FOLDER deploy/bench wait home drawing column morning sale

FOLDER holds release builds of 1.0.0 (commit fcc944b0). The run measures them first, with that release's configuration of the proxy and the
broker. It then restores the same database again and repeats the work with the current programs. The two versions do not take turns, so a
change in the machine's speed affects the ratios.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from context import Context
from installations import RELEASE, EarlierSchool, SavedSchool
from processor import Time
from table import Row


class Figure(NamedTuple):
    """One version's result. Its goal is `most`, or `most_times` the release's result."""

    value: float
    unit: str
    note: str = ""
    most: float | None = None
    most_times: float | None = None

    @classmethod
    def of(cls, time: Time, most_times: float | None = None) -> Figure:
        return cls(time.behind_proxy, "ms of processor time", str(time), most_times=most_times)


Figures = dict[str, Figure]


class Comparison:
    """Makes a benchmark of a measurement. The runner calls `earlier` of all comparisons first, so that they share an installation."""

    def __init__(self, measure: Callable[[SavedSchool, int], Figures]) -> None:
        self.measure = measure
        self.before: Figures = {}

    def earlier(self, context: Context) -> list[Row]:
        self.before = self.measure(EarlierSchool.running(context), context.rounds)
        return [Row(f"{name} ({RELEASE})", one.unit, one.value, "", None, note=one.note) for name, one in self.before.items()]

    def __call__(self, context: Context) -> list[Row]:
        figures = self.measure(SavedSchool.running(context), context.rounds)
        return [_row(name, now, self.before.get(name)) for name, now in figures.items()]


def _row(name: str, now: Figure, was: Figure | None) -> Row:
    goal, met = "", None
    if now.most is not None:
        goal, met = f"at most {now.most:g}", now.value <= now.most
    elif now.most_times is not None and was:
        goal, met = f"at most {now.most_times:g} times", now.value <= now.most_times * was.value
    note = now.note + (f" ({RELEASE}: {was.note})" if was and was.note != now.note else "")
    return Row(name, now.unit, now.value, goal, met, RELEASE, was.value if was else None, note)
