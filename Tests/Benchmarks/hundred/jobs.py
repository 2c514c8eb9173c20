"""How many rows one statement changes, by the plans in PostgreSQL's log, and what the services have complained of.

The log covers the whole run, and a last start 36 days later, when the clean-ups have work.
"""

from __future__ import annotations

import collections
import datetime
import json
import re
from collections.abc import Iterator
from typing import Any

from system import SERVICES
from table import Row

from . import clock, plan
from .town import Town

MOST_ROWS = 10_000
#: Most clean-ups delete what is up to 35 days old.
DAYS_LATER = 36
PLAN = re.compile(r"\[(.*?)\] (\w+) LOG:  duration: \S+ ms  plan:\n((?:\t.*\n)+)")


def changed_rows(node: dict[str, Any]) -> int:
    below = node.get("Plans", [])
    own = 0
    if node["Node Type"] == "ModifyTable":
        given = sum(one["Actual Rows"] * one["Actual Loops"] for one in below if one["Parent Relationship"] == "Outer")
        is_skipping = node.get("Conflict Resolution") == "NOTHING"
        own = given - node.get("Conflicting Tuples" if is_skipping else "Rows Removed by Conflict Filter", 0)
    return round(own) + sum(map(changed_rows, below))


def wake_up_later(town: Town) -> list[str]:
    """Starts the services again on a later night, when the clean-ups have the city's day to delete. Returns the jobs that did not end."""
    with town.stopped(SERVICES):
        clock.move_to(datetime.datetime.combine(plan.TODAY + datetime.timedelta(days=DAYS_LATER), datetime.time(4), plan.ZONE))
    return town.await_jobs(max(90, min(600, plan.SECONDS - plan.elapsed())))


def largest_change(town: Town, unfinished: list[str] | None) -> Row:
    """Requests and consumers count too. The import and the restore's own commands do not."""
    largest: dict[str, int] = {}
    for application, role, text in PLAN.findall((town.layout.logs / "postgres.log").read_text(errors="replace")):
        if role in SERVICES and application != "tool" and '"ModifyTable"' in text and text.endswith("\n\t}\n"):
            explained = json.loads(text)
            statement = f"{application.removeprefix('zvonok ')} «{' '.join(explained['Query Text'].split())[:110]}»"
            largest[statement] = max(largest.get(statement, 0), changed_rows(explained["Plan"]))
    ranked = sorted(largest.items(), key=lambda one: -one[1])
    notes = [f"{count:,} by {statement}" for place, (statement, count) in enumerate(ranked) if place < 3 or count > MOST_ROWS]
    notes += ["the later night was not played"] if unfinished is None else [f"not ended: {job}" for job in unfinished]
    most = max(largest.values(), default=0)
    return Row("rows that one statement of a job changes", "", most, f"{MOST_ROWS:,}",
               False if most > MOST_ROWS else bool(most and unfinished == []) or None, note="; ".join(notes))


def faults(town: Town) -> Iterator[Row]:
    errors = collections.Counter[str]()
    for name in SERVICES:
        for line in (town.layout.logs / f"{name}.log").read_text(errors="replace").splitlines():
            if re.search(r'"level": ?"(error|critical)"', line):
                errors[f"{name}: {json.loads(line).get('message', '')[:120]}"] += 1
    crashes = re.findall(r"(?m)^(\w+ ended \((?!0\)).*?\))", (town.layout.logs / "supervisor.log").read_text())
    yield Row("errors in the services' logs", "", errors.total(), "", None,
              note="; ".join(f"{count} × {text}" for text, count in errors.most_common(8)))
    yield Row("crashes and dead letters", "", len(crashes) + town.demo.queued()[1], "", None, note="; ".join(crashes))
