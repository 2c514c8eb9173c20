"""Runs benchmarks and prints their table: `deploy/bench` builds what they need and calls this.

A module of benchmarks stands beside this file and offers

    PRODUCTS: list[str]            executables of the package that it measures; the six services when it does not say
    def benchmarks() -> dict[str, Callable[[Context], Iterable[Row]]]        the context is in context.py

Each is run by its name and gives rows of the table.

To add a benchmark, list its module in `MODULES` and its name in `ORDER`. `table.py` has the rows, and `installations.py` the installations
that it can share. Record its result in README.md, with the machine. A benchmark that fails does not stop the others.
"""

from __future__ import annotations

import argparse
import importlib
import shutil
import signal
import subprocess
import sys
import time
import traceback
from collections.abc import Callable, Iterable
from pathlib import Path

import table
from comparison import Comparison
from context import SCALE, Context
from installations import RELEASE
from system import System

MODULES = ["cabinet", "phone", "drawing", "morning", "selling", "evening", "canteen", "ledger", "journal", "turnstiles",
           "navigator", "passages", "batch", "drivers", "messaging", "composing", "api", "city", "town", "hundred"]
#: The order of a run. Neighbours share an installation, so what only reads comes before what adds data.
ORDER = [
    "rest", "wait", "home", "drawing", "column", "morning", "sale", "signins", "pages", "digests", "evening", "till", "repeats",
    "class-meals", "charges", "journal", "gates", "navigator", "passages", "batch", "postgres-update", "postgres-select", "postgres-rows",
    "publish", "consume", "session", "relay", "inbox", "statement", "composing", "api", "city", "town", "hundred"]
SERVICES = ["Identity", "Ledger", "Canteen", "Access", "Journal", "Notifier"]


class OutOfTime(Exception):
    """A benchmark has passed `--minutes`."""


class Report:
    """The results so far. The file is rewritten with every row, so that an interrupted run loses nothing."""

    def __init__(self, context: Context, file: Path, minutes: int):
        self.context, self.file, self.minutes = context, file, minutes
        self.rows: dict[str, list[table.Row]] = {}
        self.durations: list[str] = []
        self.broken: list[str] = []

    def take(self, name: str, run: Callable[[Context], Iterable[table.Row]]):
        """Runs a benchmark. Its failure ends nothing else."""
        def give_up(*_):
            raise OutOfTime(f"{name} takes over {self.minutes} minutes")

        start, rows = time.monotonic(), self.rows.setdefault(name, [])
        print(f"{name} …", file=sys.stderr, flush=True)
        signal.signal(signal.SIGALRM, give_up)
        signal.alarm(self.minutes * 60)
        try:
            for row in run(self.context):
                rows.append(row)
                self.write()
        # The demo's helpers report a refusal by SystemExit.
        except (Exception, SystemExit) as failure:
            traceback.print_exc()
            if isinstance(failure, subprocess.CalledProcessError):
                print(failure.stdout or "", failure.stderr or "", file=sys.stderr)
            self.broken.append(name)
            if (logs := self.context.raw.parent / "system" / "logs").exists():
                shutil.copytree(logs, self.context.raw.parent / "failures" / name, dirs_exist_ok=True)
            if isinstance(failure, OutOfTime):
                # Its work may go on in the installation.
                System.stop()
        finally:
            signal.alarm(0)
        self.durations.append(f"{name} {time.monotonic() - start:.0f} s" + "".join(f" (warning: {one})" for one in System.warnings))
        System.warnings.clear()
        self.write()
        print(*table.text(rows).splitlines()[2:], self.durations[-1], sep="\n", file=sys.stderr, flush=True)

    def write(self) -> str:
        parts = [
            f"{self.context.machine}; repetitions: {self.context.rounds}; scale: {SCALE:g}",
            table.text([row for rows in self.rows.values() for row in rows]), f"Durations: {', '.join(self.durations)}."]
        if self.broken:
            parts.append(f"Did not run to the end: {', '.join(self.broken)}.")
        text = "\n\n".join(parts)
        self.file.write_text(f"# Benchmarks\n\n{text}\n")
        return text


def chosen(names: list[str]) -> dict[str, tuple[object, object]]:
    """Name to module and function, all of them when none is named."""
    known = {name: (module, run) for module in map(importlib.import_module, MODULES) for name, run in module.benchmarks().items()}
    unknown = [name for name in names if name not in known]
    if unknown:
        sys.exit(f"no benchmark is called {', '.join(unknown)}; there are {', '.join(known)}")
    return {name: known[name] for name in sorted(known, key=ORDER.index) if not names or name in names}


def main():
    parser = argparse.ArgumentParser(prog="deploy/bench", description="Measures and prints a table.")
    parser.add_argument("names", nargs="*", metavar="NAME", help="one benchmark; all when none is named")
    parser.add_argument("--list", action="store_true", help="print the names")
    parser.add_argument("--products", action="store_true", help="print which executables the benchmarks need")
    parser.add_argument("--rounds", type=int, default=3, help="how often each side is measured (3)")
    parser.add_argument("--minutes", type=int, default=60, help="after which a benchmark is given up (60)")
    parser.add_argument("--bin", type=Path, help="folder of the release executables")
    parser.add_argument("--raw", type=Path, help="folder of the programs in C")
    parser.add_argument("--ports", type=int, help="the first of two hundred ports")
    parser.add_argument("--conninfo", help="a superuser of the server for the benchmarks, without a database")
    parser.add_argument("--amqp", help="the broker's address")
    parser.add_argument("--management", help="the address of the broker's management, with user and password")
    parser.add_argument("--report", type=Path, help="file for the table in Markdown")
    arguments = parser.parse_intermixed_args()

    wanted = chosen(arguments.names)
    if arguments.list:
        print("\n".join(wanted))
        return
    if arguments.products:
        print("\n".join(sorted({one for module, _ in wanted.values() for one in getattr(module, "PRODUCTS", SERVICES)})))
        return

    context = Context(
        arguments.bin, arguments.raw, arguments.ports, arguments.conninfo, arguments.amqp, arguments.management, arguments.rounds)
    report = Report(context, arguments.report, arguments.minutes)
    for name, (_, run) in wanted.items():
        if context.earlier and isinstance(run, Comparison):
            report.take(f"{name} of {RELEASE}", run.earlier)
    for name, (module, run) in wanted.items():
        if getattr(module, "PRODUCTS", SERVICES) == ["Benchmarks"]:
            System.stop()
        report.take(name, run)
        if name not in report.broken:
            # Today's rows include the release's figures.
            report.rows.pop(f"{name} of {RELEASE}", None)
    print(report.write())
    sys.exit(bool(report.broken))


if __name__ == "__main__":
    main()
