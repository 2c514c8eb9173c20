"""How good a timetable the composer finds in a minute of processor time. Journal's check judges the result, not FET.

Windows include those of primary class teachers, but not the empty hours between a teacher's two shifts.
"""

from __future__ import annotations

import itertools
import json
import statistics
import subprocess
from collections.abc import Callable

from context import Context, scaled
from made_up_week import GRADES, week
from table import Row

PRODUCTS = ["Benchmarks"]
SECONDS, MOST_WINDOWS, LEAST_LIGHT_DAYS = scaled(60, 5), 5, 24
#: The grades of the second shift in each school.
SCHOOLS = {"one shift": (), "two shifts": (2, 3, 6, 7)}
#: The composer's options for each choice of a school.
CHOICES = {"pupils first": [], "teachers first": ["--teachers-first"]}
#: The titles of pupils' drawbacks, by the names that the check gives them.
DRAWBACKS = {
    "mathematicsLast": "mathematics last", "sportBeforeCore": "sport before mathematics or Russian",
    "adjacentDays": "two-hour subjects on adjacent days"}


def composed(context: Context, second_shift: tuple[int, ...], options: list[str], seed: int) -> dict[str, float]:
    """The figures of one run."""
    command = [str(context.bin / "Benchmarks"), "compose-week", f"--seed={seed}", f"--seconds={SECONDS}", *options]
    verdict = json.loads(subprocess.check_output(command, input=json.dumps(week(second_shift)), text=True))
    score = verdict["score"]
    drawbacks = {f"{title} (of {verdict['drawbacks'][kind][1]})": verdict["drawbacks"][kind][0] for kind, title in DRAWBACKS.items()}
    return {
        "broken rules": score["unplaced"] + score["brokenRules"], "windows": score["teacherWindows"], **drawbacks,
        "light days": len(GRADES) - score["classesWithoutLightDay"], "days with one lesson": score["singleLessonDays"],
        "hours between shifts": verdict["hoursBetweenShifts"], "processor seconds": round(verdict["processorSeconds"], 1)}


def composing(context: Context) -> list[Row]:
    """A row for each school and choice. Its goal is met if every seed meets it."""
    goal = f"no broken rule, at most {MOST_WINDOWS} windows and at least {LEAST_LIGHT_DAYS} light days in {SECONDS} s"
    rows = []
    for (name, second_shift), (choice, options) in itertools.product(SCHOOLS.items(), CHOICES.items()):
        runs = [composed(context, second_shift, options, seed) for seed in range(1, context.rounds + 1)]
        met = all(
            run["broken rules"] == 0 and run["windows"] <= MOST_WINDOWS and run["light days"] >= LEAST_LIGHT_DAYS
            and run["processor seconds"] <= SECONDS for run in runs)
        note = "; ".join(f"{figure} {', '.join(str(run[figure]) for run in runs)}" for figure in runs[0])
        windows = statistics.median(run["windows"] for run in runs)
        rows.append(Row(f"a timetable for {name}, {choice}", "windows", windows, goal, met, note=note))
    return rows


def benchmarks() -> dict[str, Callable[[Context], list[Row]]]:
    """By name."""
    return {"composing": composing}
