"""Counts what the services ask of PostgreSQL, from the plans that `auto_explain` writes into its log."""

from __future__ import annotations

import json
import re
import subprocess
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from school import Demo

#: A plan stands under a line that names the role, with a tab before each of its own lines.
LOGGED_PLAN = re.compile(r" (\w+) LOG:  duration: \S+ ms  plan:\n((?:\t.*\n)+)")


@dataclass(frozen=True)
class Cost:
    statements: int = 0
    #: Rows taken from tables, also those that a filter then threw away.
    rows: int = 0
    #: Pages of 8 kB that were looked at, in memory or on the disk.
    buffers: int = 0
    #: Where the rows came from, for whoever reads a failure.
    scans: str = ""

    def __add__(self, other: Cost) -> Cost:
        return Cost(self.statements + other.statements, self.rows + other.rows, self.buffers + other.buffers, other.scans)


#: The cost of each statement, by its service and text.
Bill = dict[tuple[str, str], Cost]


def total(bill: Bill) -> Cost:
    return sum(bill.values(), Cost())


def common(first: Bill, second: Bill) -> Bill:
    """What two runs of the same work share: a background job beside one of them is not in both."""
    return {key: min(cost, second[key], key=lambda one: (one.statements, one.rows)) for key, cost in first.items() if key in second}


def psql(demo: Demo, script: str) -> str:
    """Runs statements one after another in one session of the administrator."""
    command = ["psql", demo.facts["postgres"], "-XAtq", "-v", "ON_ERROR_STOP=1"]
    done = subprocess.run(command, input=script, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise RuntimeError(done.stderr)
    return done.stdout


def nodes(plan: dict[str, Any]) -> Iterator[dict[str, Any]]:
    yield plan
    for child in plan.get("Plans", []):
        yield from nodes(child)


def cost_of(plan: dict[str, Any]) -> Cost:
    scans = [node for node in nodes(plan) if "Relation Name" in node and node["Node Type"].endswith("Scan")]
    rows = [(node["Actual Rows"] + node.get("Rows Removed by Filter", 0)) * node["Actual Loops"] for node in scans]
    sources = [f"{node.get('Index Name', node['Relation Name'])} {count}" for node, count in zip(scans, rows, strict=True) if count]
    return Cost(1, sum(rows), plan["Shared Hit Blocks"] + plan["Shared Read Blocks"], ", ".join(sources))


class Meter:
    """Sees the connections that are opened after it was made, until it is closed."""

    def __init__(self, demo: Demo, **planner: str) -> None:
        self.demo = demo
        self.log = Path(demo.facts["folders"]["logs"]) / "postgres.log"
        #: Statements that no bill has: the services make them by themselves.
        self.unasked: set[tuple[str, str]] = set()
        explained = {"min_duration": "0", "analyze": "on", "buffers": "on", "timing": "off", "format": "json"}
        self.settings = {f"auto_explain.log_{name}": value for name, value in explained.items()}
        self.settings |= {"session_preload_libraries": "auto_explain", "autovacuum": "off", **planner}
        self.alter([f"set {name} = '{value}'" for name, value in self.settings.items()])

    def close(self) -> None:
        self.alter([f"reset {name}" for name in self.settings])

    def alter(self, changes: list[str]) -> None:
        psql(self.demo, "load 'auto_explain';" + "".join(f"alter system {change};" for change in changes) + "select pg_reload_conf();")

    def bill(self, work: Callable[[], object], services: list[str]) -> Bill:
        """What these services asked while the work was done."""
        start = self.log.stat().st_size
        work()
        with open(self.log, "rb") as log:
            log.seek(start)
            written = log.read().decode(errors="replace")
        bill: Bill = {}
        for role, text in LOGGED_PLAN.findall(written):
            # The last plan may be half written.
            if role in services and text.endswith("\n\t}\n"):
                explained = json.loads(text)
                key = (role, " ".join(explained["Query Text"].split()))
                bill[key] = bill.get(key, Cost()) + cost_of(explained["Plan"])
        return {key: cost for key, cost in bill.items() if key not in self.unasked}
